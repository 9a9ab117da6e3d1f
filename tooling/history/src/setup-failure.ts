/** How a node has kept a test from starting, in one of our runs or in Maelstrom's. */
export type SetupFailure = { readonly node: string; readonly problem: "exit" } | FailedSetupRequest;

/** A setup request, such as `init` or `topology`, that got no usable reply. */
interface FailedSetupRequest {
  readonly node: string;
  readonly problem: "timeout" | "wrong-type" | "malformed-reply";
  readonly type: string;
  readonly msgId: number;
  /** Set if the node's last output is known to lack its newline, so that it was never read. */
  readonly hasUnfinishedLine?: boolean;
  /**
   * Set if the node is known to use our library, in which case the user's code does not write to stdout
   * itself.
   */
  readonly usesLibrary?: boolean;
}
