/**
 * A server's module does what a process can do only once, such as defining a property of a prototype. Its nodes cannot
 * share their globals and packages, so each must run the server as a whole program.
 */
export class NeedsIsolation extends Error {
  override readonly name: string = "NeedsIsolation";
}
