/** A node failure that prevented a test from starting. Applies to both our runs and Maelstrom's. */
export type SetupFailure = { readonly node: string; readonly problem: "exit" } | FailedSetupRequest;

/** A setup request, such as `init` or `topology`, that got no usable reply. */
interface FailedSetupRequest {
  readonly node: string;
  readonly problem: "timeout" | "wrong-type" | "malformed-reply";
  readonly type: string;
  readonly msgId: number;
  /** Set if we know that the node's last output did not end in a newline. Such a line is never read. */
  readonly hasUnfinishedLine?: boolean;
  /**
   * Set if the node is known to use our library, in which case the user's code does not write to stdout
   * itself.
   */
  readonly usesLibrary?: boolean;
}
