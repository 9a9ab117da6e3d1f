/** Why Maelstrom exited with code 255 and no verdict, according to its log (MAELSTROM.md 2.6). */
export type TestCrash = NodeExited | InitFailed | NotStarted | OtherCrash;

/** A node's process exited by itself. Maelstrom notices this only at teardown. */
interface NodeExited {
  readonly kind: "node-exited";
  readonly node: string;
  readonly status: number;
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
}

/** A node did not reply to `init` with `init_ok` within 10 s. */
interface InitFailed {
  readonly kind: "init-failed";
  readonly node: string;
  readonly reason: string;
}

/** The node's program could not be executed. */
interface NotStarted {
  readonly kind: "not-started";
  readonly program: string;
  /** The system error number. `reason` is its description. */
  readonly errno: number | null;
  readonly reason: string;
}

interface OtherCrash {
  readonly kind: "other";
  /** The first line of the exception. */
  readonly reason: string;
  /** The remaining lines of the exception, and its chain of causes. */
  readonly details: readonly string[];
}
