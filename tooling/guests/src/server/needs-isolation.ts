/**
 * A server's module does what a process can do only once, such as defining a property of a prototype. Its nodes cannot
 * share their globals and packages, so each must run the server as a whole program.
 */
export class NeedsIsolation extends Error {
  override readonly name: string = "NeedsIsolation";
  /** The files that the module has loaded, although no string literal names them. */
  readonly computedFiles: readonly string[];

  /** @param message - that of the error which a second evaluation of the module has thrown */
  constructor(message: string, computedFiles: readonly string[]) {
    super(message);
    this.computedFiles = computedFiles;
  }
}
