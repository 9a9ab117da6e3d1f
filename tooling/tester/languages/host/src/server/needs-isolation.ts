/**
 * Thrown if a server's module cannot be evaluated twice in one process, for example because it defines a
 * property on a prototype. The nodes then cannot share globals and packages, so each runs the server as a
 * separate program.
 */
export class NeedsIsolation extends Error {
  override readonly name: string = "NeedsIsolation";
}
