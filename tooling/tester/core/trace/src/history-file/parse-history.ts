/**
 * Parses a history file, whichever tool wrote it.
 *
 * Jepsen writes one EDN map per line. Knossos keeps all operations in one vector or list, elle-cli reads
 * JSON, and Elle needs no functions, processes, times or indices. `operation-maps.ts` handles the differences
 * in syntax, and this file fills in the missing fields. The shape of the values is left to each checker.
 */
import type { Datum, DatumRecord } from "../datum.ts";
import { EdnSyntaxError } from "../edn/read.ts";
import type { Operation } from "../operation.ts";
import { locateOffset, type TextPosition } from "../text.ts";
import { HistorySyntaxError, OperationFieldError } from "./errors.ts";
import { findHistoryTextLine, isHistoryText, parseHistoryText } from "./history-text.ts";
import { applyKeyFields } from "./key-field.ts";
import { assertLineOrderMatchesTimes } from "./line-order.ts";
import { assertCheckableValue, isAbsent, type MutableOperation, parseOperation } from "./operation-datum.ts";
import { OperationMaps } from "./operation-maps.ts";
import { ProcessInference } from "./process-inference.ts";

export interface ParsedHistory {
  readonly history: readonly Operation[];
  /** Whether the history has timestamps. If not, each operation's `time` is its index. */
  readonly timed: boolean;
  /** Unrecognised fields in client operations. They may contain data that the user expected us to check. */
  readonly ignoredFields: readonly string[];
}

/**
 * Parses EDN, JSON or Jepsen's history.txt.
 *
 * @param bytes - UTF-8 text
 * @throws {HistorySyntaxError} at the first malformed operation
 * @throws {InvalidTextError} if an operation is not UTF-8
 */
export function parseHistory(bytes: Uint8Array): ParsedHistory {
  if (isHistoryText(bytes)) return { history: parseHistoryText(bytes), timed: false, ignoredFields: [] };
  try {
    return parseOperationMaps(bytes);
  } catch (error) {
    if (error instanceof EdnSyntaxError) throw new HistorySyntaxError(error.problem, bytes, error.offset);
    throw error;
  }
}

function parseOperationMaps(bytes: Uint8Array): ParsedHistory {
  const maps = new OperationMaps(bytes);
  const builder = new HistoryBuilder();
  let operationStart = 0;
  let unusualAtomCount = 0;
  try {
    maps.forEach((fields, start) => {
      operationStart = start;
      const op = builder.add(fields);
      if (maps.unusualAtomCount > unusualAtomCount && op.process !== "nemesis")
        assertCheckableValue(op.value);
      unusualAtomCount = maps.unusualAtomCount;
    });
    return builder.finish();
  } catch (error) {
    if (!(error instanceof OperationFieldError)) throw error;
    const { position, advice } = error.options;
    const offset =
      position === undefined
        ? maps.findField(operationStart, error.field)
        : findFieldOffset(bytes, position, error.field);
    throw new HistorySyntaxError(error.message, bytes, offset, advice);
  }
}

/** Locates a field of an operation, or the operation itself if it lacks that field. */
export function locateField(bytes: Uint8Array, position: number, field: string): TextPosition {
  const offset = isHistoryText(bytes)
    ? findHistoryTextLine(bytes, position)
    : findFieldOffset(bytes, position, field);
  return locateOffset(bytes, offset);
}

/**
 * Finds a field's offset by parsing the file again. Only errors need offsets, so the first parse does not
 * store them.
 */
function findFieldOffset(bytes: Uint8Array, position: number, field: string): number {
  const maps = new OperationMaps(bytes);
  let count = 0;
  let offset = 0;
  maps.forEach((_, start) => {
    if (count === position) offset = maps.findField(start, field);
    count++;
  });
  return offset;
}

/** The fields that we read, and those that Jepsen and Maelstrom add for information only. */
const KNOWN_FIELDS: ReadonlySet<string> = new Set([
  "index",
  "time",
  "type",
  "process",
  "f",
  "value",
  "key",
  "error",
  "exception",
  "final?",
  "seek-to-beginning?",
  "rebalance-log",
  "node",
  "debug",
  "unseen",
  "poll-ms",
]);

class HistoryBuilder {
  readonly #history: MutableOperation[] = [];
  readonly #processes = new ProcessInference();
  readonly #keys = new Map<number, Datum>();
  readonly #ignoredFields = new Set<string>();
  #hasAllTimes = true;

  /** @throws {OperationFieldError} if a field is missing or malformed */
  add(fields: DatumRecord): Operation {
    const position = this.#history.length;
    const hasProcess = !isAbsent(fields.process);
    const op = parseOperation(hasProcess ? fields : { ...fields, process: 0 }, position);
    if (hasProcess) this.#processes.recordExplicit(op);
    else op.process = this.#processes.infer({ ...op, value: [fields.key ?? null, op.value] });
    if (op.process !== "nemesis") this.#recordExtraFields(fields, position);
    this.#hasAllTimes &&= !isAbsent(fields.time);
    this.#history.push(op);
    return op;
  }

  #recordExtraFields(fields: DatumRecord, position: number): void {
    if (!isAbsent(fields.key)) this.#keys.set(position, fields.key);
    for (const name in fields) {
      if (!KNOWN_FIELDS.has(name) && !isAbsent(fields[name])) this.#ignoredFields.add(name);
    }
  }

  /** @throws {OperationFieldError} if the operations contradict each other */
  finish(): ParsedHistory {
    const history = this.#history;
    applyKeyFields(history, this.#keys);
    const startTime = history[0]?.time ?? 0;
    // Treat the history as untimed if it starts and ends at the same time, as handwritten histories often do.
    const timed = this.#hasAllTimes && (history.length < 2 || startTime !== history.at(-1)?.time);
    if (this.#hasAllTimes) assertLineOrderMatchesTimes(history);
    if (!timed) {
      for (const op of history) op.time = op.index;
    } else if (!Number.isSafeInteger(startTime)) {
      // Shift Unix timestamps, which tools other than Jepsen write, so that the run starts at 0.
      for (const op of history) op.time -= startTime;
    }
    return { history, timed, ignoredFields: [...this.#ignoredFields] };
  }
}
