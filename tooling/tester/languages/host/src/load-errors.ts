/** The errors of loading a program that keep their class when a worker reports them to the main thread. */
import { InvalidValue } from "@gossip-glomers/engine/data";

/** An error in the program's code, rather than in the command-line option that names it. */
export class LoadError extends InvalidValue {}

/**
 * Thrown if a server's module cannot be evaluated twice in one process, for example because it defines a
 * property on a prototype. The nodes then cannot share globals and packages, so each runs the server as a
 * separate program.
 */
export class NeedsIsolation extends Error {
  override readonly name: string = "NeedsIsolation";
}
