/** Picks the author's line from a stack. */
import type { SourceLocation } from "@gossip-glomers/history";
import type { StackFrame } from "./symbol-table.ts";

/**
 * Matches the functions of a Maelstrom library, by package or by name, since many authors keep one in their
 * own module. Every message passes through the same line there, so that line says nothing.
 */
const MESSAGING_FUNCTION =
  /(^|\/)maelstrom\.|\.(send|reply|respond|write|(sync)?rpc)(message|msg|json|error)?$/i;

export class SourceLines {
  readonly #ownFiles: ReadonlyMap<string, string>;
  readonly #ownFrames = new Map<StackFrame, OwnFrame | null>();

  /** @param ownFiles - see `GoProgram` */
  constructor(ownFiles: ReadonlyMap<string, string>) {
    this.#ownFiles = ownFiles;
  }

  /**
   * Returns the innermost line in the author's files, outside of functions that only pass a message on.
   *
   * A library replies by itself to `init`, and for a handler that has returned an error. No line of the
   * author's sent such a message, so the result is undefined.
   */
  findAuthorLine(stack: readonly StackFrame[]): SourceLocation | undefined {
    for (const frame of stack) {
      const ownFrame = this.#classify(frame);
      if (ownFrame !== null && !ownFrame.isMessaging) return ownFrame.location;
    }
    return undefined;
  }

  /** Like `findAuthorLine`, but a function that passes messages on will do, as after `go s.send(peer)`. */
  findCallerLine(stack: readonly StackFrame[]): SourceLocation | undefined {
    const ownFrames = stack.flatMap((frame) => this.#classify(frame) ?? []);
    return this.findAuthorLine(stack) ?? ownFrames.at(-1)?.location;
  }

  #classify(frame: StackFrame): OwnFrame | null {
    let ownFrame = this.#ownFrames.get(frame);
    if (ownFrame === undefined) {
      const file = this.#ownFiles.get(frame.file);
      const isMessaging = MESSAGING_FUNCTION.test(frame.functionName);
      ownFrame = file === undefined ? null : { location: { file, line: frame.line }, isMessaging };
      this.#ownFrames.set(frame, ownFrame);
    }
    return ownFrame;
  }
}

interface OwnFrame {
  readonly location: SourceLocation;
  readonly isMessaging: boolean;
}
