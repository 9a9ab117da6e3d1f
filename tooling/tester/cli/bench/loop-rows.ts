/** The benchmark cases for `loop.ts`. */

export interface Row {
  readonly id: string;
  readonly wait: Wait;
  readonly challenge: string;
  /** A file in `nodes/` or in the TypeScript template. */
  readonly node: string;
  readonly way: "--module" | "--bin";
}

/**
 * - `save`: from saving an edit under `--watch` to the end of the report of a failure.
 * - `pass` and `failure`: one `glomers challenges`, whose program is built already.
 * - `first build`: one short run with an empty cache.
 */
export type Wait = "save" | "pass" | "failure" | "first build";

function inVirtualTime(id: string, wait: Wait, challenge: string, node: string): Row {
  return { id, wait, challenge, node, way: "--module" };
}

function inRealTime(id: string, wait: Wait, challenge: string, node: string): Row {
  return { id, wait, challenge, node, way: "--bin" };
}

export const ROWS: readonly Row[] = [
  inVirtualTime("go-save", "save", "3c", "send-once.go"),
  inVirtualTime("go-3d", "pass", "3d", "star.go"),
  inVirtualTime("go-flood", "failure", "3d", "flood.go"),
  inVirtualTime("go-5b", "pass", "5b", "shared-log.go"),
  inVirtualTime("go-6c", "pass", "6c", "last-write-wins.go"),

  inVirtualTime("ts-save", "save", "3c", "broadcast.ts"),

  inVirtualTime("python-save", "save", "3c", "send_once.py"),
  inVirtualTime("python-1", "pass", "1", "echo.py"),
  inVirtualTime("python-2", "pass", "2", "counted_ids.py"),
  inVirtualTime("python-3c", "pass", "3c", "resend.py"),
  inVirtualTime("python-3d", "pass", "3d", "star.py"),
  inVirtualTime("python-4", "pass", "4", "cas_counter.py"),
  inVirtualTime("python-5b", "pass", "5b", "shared_log.py"),
  inVirtualTime("python-6c", "pass", "6c", "last_write_wins.py"),

  inVirtualTime("rust-build", "first build", "1", "echo.rs"),
  inVirtualTime("rust-save", "save", "3c", "send_once.rs"),
  inVirtualTime("rust-1", "pass", "1", "echo.rs"),
  inVirtualTime("rust-3c", "pass", "3c", "resend.rs"),
  inVirtualTime("rust-4", "pass", "4", "cas_counter.rs"),
  inVirtualTime("rust-6c", "pass", "6c", "last_write_wins.rs"),

  inRealTime("real-empty", "failure", "1", "unwritten.py"),
  inRealTime("real-crash", "failure", "1", "crash.py"),
  inRealTime("real-storm", "failure", "3b", "forward_again.py"),
  inRealTime("real-1", "pass", "1", "echo.py"),
  inRealTime("real-3c", "pass", "3c", "resend.py"),
  inRealTime("real-4", "pass", "4", "cas_counter.py"),
  inRealTime("real-6c", "pass", "6c", "last_write_wins.py"),
];
