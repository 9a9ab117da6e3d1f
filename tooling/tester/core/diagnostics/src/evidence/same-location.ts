/** Compares source locations. A line number alone is not enough, because a program may have several files. */
import type { SourceLocation } from "@gossip-glomers/trace";

/** Compares two recorded locations. An unknown location matches nothing. */
export function isSameLocation(a: SourceLocation | undefined, b: SourceLocation | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.line === b.line;
}

/**
 * Compares a printed stack frame with a recorded location. The location is relative to the program's folder,
 * but the frame may be absolute or relative to another folder, so only the ends of the paths must match.
 */
export function isFrameAt(frame: SourceLocation | null, location: SourceLocation | undefined): boolean {
  if (frame === null || frame.line !== location?.line) return false;
  const printed = toPathSuffix(frame.file);
  const recorded = toPathSuffix(location.file);
  return printed.endsWith(recorded) || recorded.endsWith(printed);
}

/** `../lib/rpc.js` becomes `/lib/rpc.js`. */
function toPathSuffix(file: string): string {
  return file.replaceAll("\\", "/").replace(/^(\.{0,2}\/)*/, "/");
}
