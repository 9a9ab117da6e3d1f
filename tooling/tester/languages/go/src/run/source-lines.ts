/** Finds the user's source line in a stack trace. */
import type { SourceFile, SourceLocation } from "@gossip-glomers/trace";
import type { StackFrame } from "./symbol-table.ts";

/**
 * Matches functions in a Maelstrom library copied into the user's module. We skip these frames, because the
 * library sends every message from the same line.
 */
const LIBRARY_FUNCTION = /(^|\/)maelstrom\./;

/** Common names of functions that only forward a message. */
const HELPER_FUNCTION = /\.(send|reply|respond|write|(sync)?rpc)(message|msg|json|error)?$/i;

const MESSAGE_TYPE = /"type": ?("[^"\\]+")/;

/** A stack frame in user code. The same call site always yields the same object. */
export interface OwnFrame {
  /** The file path is relative to the user's directory. */
  readonly location: SourceLocation;
  /** The path within the program's folder, which the hooks use to identify the file. */
  readonly programPath: string;
  /** The line range and source text of the enclosing function. */
  readonly firstLine: number;
  readonly lastLine: number;
  readonly functionText: string;
  readonly kind: "library" | "helper" | "other";
}

export class SourceLines {
  readonly #ownFiles: ReadonlyMap<string, string>;
  readonly #sources: ReadonlyMap<string, SourceFile>;
  readonly #ownFrames = new Map<StackFrame, OwnFrame | null>();

  /** See `GoProgram` for the parameters. */
  constructor(ownFiles: ReadonlyMap<string, string>, sources: ReadonlyMap<string, SourceFile>) {
    this.#ownFiles = ownFiles;
    this.#sources = sources;
  }

  /** Returns the frames in user code, innermost first. */
  listOwnFrames(stack: readonly StackFrame[]): OwnFrame[] {
    const ownFrames: OwnFrame[] = [];
    for (const frame of stack) {
      const ownFrame = this.#classify(frame);
      if (ownFrame !== null) ownFrames.push(ownFrame);
    }
    return ownFrames;
  }

  #classify(frame: StackFrame): OwnFrame | null {
    let ownFrame = this.#ownFrames.get(frame);
    if (ownFrame === undefined) {
      ownFrame = this.#describe(frame);
      this.#ownFrames.set(frame, ownFrame);
    }
    return ownFrame;
  }

  #describe({ file, line, firstLine, lastLine, functionName }: StackFrame): OwnFrame | null {
    const programPath = findProgramPath(this.#ownFiles, file) ?? "";
    const source = this.#sources.get(programPath);
    if (source === undefined) return null;
    const functionLines = source.text.split("\n").slice(firstLine - 1, lastLine);
    return {
      location: { file: source.file, line },
      programPath,
      firstLine,
      lastLine,
      functionText: functionLines.join("\n"),
      kind: classifyFunction(functionName),
    };
  }
}

/** @param compiledPath - the source path that the compiler recorded */
export function findProgramPath(
  ownFiles: ReadonlyMap<string, string>,
  compiledPath: string,
): string | undefined {
  return ownFiles.get(compiledPath.replace(/^\.\//, ""));
}

function classifyFunction(name: string): OwnFrame["kind"] {
  if (LIBRARY_FUNCTION.test(name)) return "library";
  return HELPER_FUNCTION.test(name) ? "helper" : "other";
}

/** Returns the innermost frame that is not in a library or a forwarding helper. */
export function findUserFrame(frames: readonly OwnFrame[]): OwnFrame | undefined {
  return frames.find(({ kind }) => kind === "other");
}

/**
 * Returns the frame responsible for a message: the innermost one whose function contains the message type as
 * a literal. This skips helpers of any name, since they get the type from their caller. If the type is a
 * named constant, falls back to `findUserFrame`.
 *
 * Returns undefined if no user code sent the message, as when a library replies to `init` or sends a
 * handler's error.
 *
 * @param text - what the program is writing
 */
export function findSenderFrame(frames: readonly OwnFrame[], text: string): OwnFrame | undefined {
  const quotedType = frames.length === 0 ? undefined : MESSAGE_TYPE.exec(text)?.[1];
  // Do not search for "error", because helpers such as `replyError` contain that literal.
  if (quotedType === undefined || quotedType === '"error"') return findUserFrame(frames);
  const frameWithTypeLiteral = frames.find(
    ({ kind, functionText }) => kind !== "library" && functionText.includes(quotedType),
  );
  return frameWithTypeLiteral ?? findUserFrame(frames);
}
