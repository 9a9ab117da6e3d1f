import type { SourceFile } from "@gossip-glomers/trace";

/**
 * A program that has been built for virtual time. Each language adds the fields that its `worker.ts` needs.
 *
 * It is sent to worker threads, so it must survive `structuredClone`: plain data, typed arrays and a
 * `WebAssembly.Module` do, functions and instances of classes do not.
 */
export interface LoadableProgram {
  /** Selects the `worker.ts` that loads the program. */
  readonly language: string;
  /** The variables of `--env`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The user's files, as they were at build time. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /**
   * Present if the program may import files that the build did not find. Reports may show those that are in
   * `folder`. Their paths are relative to `directory`.
   */
  readonly lateRoot?: { readonly folder: string; readonly directory: string };
  /** Added to the report if a node exceeds the time limit for one step. */
  readonly stuckAdvice?: string;
  /**
   * Whether the worker evaluates the user's code as a module of its own. Loading may then throw, hang or
   * print. All such programs take their workers from one pool.
   */
  readonly isServerModule?: boolean;
  /** Whether the nodes can reach real files. They then run in a scratch directory. */
  readonly hasRealFiles?: boolean;
}
