/**
 * Classifies a history by size: too large for memory, certain to fit, or uncertain.
 *
 * In the uncertain case, we have to run the check to find out. Size predicts memory use poorly: explaining an
 * invalid history takes four times as much memory as checking a valid one.
 */
import { constants } from "node:buffer";
import { statSync } from "node:fs";
import { findHistoryFile, isAbortedRun, isFile, traceFile } from "@gossip-glomers/trace/store";
import { formatBytes, measureDirectory } from "../store/size.ts";
import {
  chooseTighter,
  countFreeBytes,
  describeLimit,
  type MemoryLimit,
  type MemoryLimits,
} from "./limits.ts";
import { isPipe, measureHistory } from "./measure-history.ts";

/**
 * A lower bound on memory use. The best case, a valid single-register history, needs 350 to 400 bytes per
 * operation.
 */
const MIN_BYTES_PER_OPERATION = 330;
/**
 * An upper bound on memory use per byte of history text. The worst case, an invalid history.txt, needs half
 * of this.
 */
const MAX_BYTES_PER_TEXT_BYTE = 100;
/** Memory reserved for the checker's search, which can use most of this even on a short history. */
const MAX_SEARCH_BYTES = 1e9;
/** Deflate cannot compress a text by more than this factor. */
const MAX_GZIP_RATIO = 1032;
/** The size of the largest file that Node's `readFile` accepts. */
const MAX_FILE_BYTES = 2 ** 31 - 1;

interface Refusal {
  readonly kind: "refused";
  readonly reason: string;
}

/** `chunks` holds the text of a pipe, which cannot be read a second time. It is null for a file. */
export type Admission = Refusal | { readonly kind: "fits" | "uncertain"; readonly chunks: Buffer[] | null };

/**
 * @param path - a run's folder, or a history file
 * @throws {Error} if it cannot be read
 */
export async function admitHistory(path: string, limits: MemoryLimits): Promise<Admission> {
  const tightest = chooseTighter(limits.heap, limits.process);
  // A history with at most this much text fits even in the worst case.
  const safeBytes = (countFreeBytes(tightest) - MAX_SEARCH_BYTES) / MAX_BYTES_PER_TEXT_BYTE;
  // Measure the whole folder, because a run also contains logs. A Maelstrom run contains a journal too.
  const folderBytes = isFile(path) ? 0 : measureDirectory(path);
  if (isAbortedRun(path)) return { kind: folderBytes <= safeBytes ? "fits" : "uncertain", chunks: null };
  const trace = traceFile(path);
  const file = trace ?? findHistoryFile(path);
  // Do not unpack a small file just to measure it, because a store may contain thousands.
  const maxTextBytes = statSync(file).size * (file.endsWith(".gz") ? MAX_GZIP_RATIO : 1);
  if (!isPipe(file) && folderBytes + maxTextBytes <= safeBytes) return { kind: "fits", chunks: null };

  // A trace is decoded into a single string, so it must fit Node's maximum string length.
  const readableBytes = trace === null ? MAX_FILE_BYTES : constants.MAX_STRING_LENGTH;
  // Allow only half of the free memory, because joining the chunks of a pipe or compressed file needs two
  // copies of the text.
  const storableBytes = countFreeBytes(limits.process) / 2;
  const countLimit = limits.heap.bytes < limits.process.bytes ? limits.heap : limits.process;
  const max = {
    bytes: Math.min(readableBytes, storableBytes),
    operations: Math.floor(countLimit.bytes / MIN_BYTES_PER_OPERATION),
  };
  const { bytes, operations, chunks } = await measureHistory(file, max);
  if (operations > max.operations) {
    return createRefusal(`it has over ${max.operations} operations, too many for`, countLimit);
  }
  if (bytes > readableBytes) {
    const reason = `Node cannot read more than ${formatBytes(readableBytes)} of its text. Check a shorter history.`;
    return { kind: "refused", reason };
  }
  if (bytes > storableBytes) {
    return createRefusal(`it has over ${formatBytes(storableBytes)} of text, too much for`, limits.process);
  }
  return { kind: folderBytes + bytes <= safeBytes ? "fits" : "uncertain", chunks };
}

/**
 * @param problem - the start of the message, such as "checking it used up". A description of the limit is
 * appended.
 */
export function createRefusal(problem: string, limit: MemoryLimit): Refusal {
  const { name, remedy } = describeLimit(limit);
  return { kind: "refused", reason: `${problem} ${name}. Check a shorter history, or ${remedy}.` };
}
