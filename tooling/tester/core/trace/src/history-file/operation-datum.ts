/**
 * Converts operations to and from the maps in Jepsen's history.edn:
 * `{:index 1, :time 31227738, :type :ok, :process 0, :f :read, :value [1 2]}`.
 */
import {
  type Datum,
  type DatumRecord,
  EdnSymbol,
  Float,
  isRecord,
  isVector,
  itemsOf,
  Keyword,
  keyword,
  Tagged,
} from "../datum.ts";
import { printEdn } from "../edn/print.ts";
import type { Operation, OperationException, OperationType, Process } from "../operation.ts";
import { excerpt } from "../text.ts";
import { OperationFieldError } from "./errors.ts";

/** Returns an operation's map, with the keys in Jepsen's order. */
export function operationDatum(op: Operation): DatumRecord {
  return {
    index: op.index,
    time: op.time,
    type: keyword(op.type),
    process: op.process === "nemesis" ? keyword("nemesis") : op.process,
    f: keyword(op.f),
    value: op.value,
    "final?": op.final,
    "seek-to-beginning?": op.seekToBeginning,
    "rebalance-log": op.rebalanceLog,
    exception: op.exception === undefined ? undefined : exceptionDatum(op.exception),
    error: op.error,
  };
}

/**
 * Mimics Clojure's `Throwable->map`, without the stack trace, since our clients do not run on a JVM. Tools
 * look for the message under either `:via` or `:cause`.
 */
function exceptionDatum(exception: OperationException): Datum {
  return {
    via: [{ type: new EdnSymbol(exception.class), message: exception.message }],
    cause: exception.message,
  };
}

/** Lets the parsers fill in fields in place, because copying millions of operations is expensive. */
export type MutableOperation = { -readonly [Field in keyof Operation]: Operation[Field] };

/**
 * Builds an operation from its fields. A nil field counts as absent, because Knossos writes unused fields as
 * nil.
 *
 * @param position - the default for the index and the time
 * @throws {OperationFieldError} if a field is missing or malformed
 */
export function parseOperation(fields: DatumRecord, position: number): MutableOperation {
  // Jepsen's records have the index -1 until the history is indexed.
  const hasIndex = !isAbsent(fields.index) && fields.index !== -1;
  const index = hasIndex ? parseIndex(fields.index) : position;
  const time = isAbsent(fields.time) ? position : parseTime(fields.time);
  const type = parseType(fields.type);
  const process = parseProcess(fields.process);
  const value = fields.value ?? null;
  const f = parseFunction(fields.f, value, process);
  const op: MutableOperation = { index, time, type, process, f, value };
  if (fields.error !== undefined) op.error = fields.error;
  if (isRecord(fields.exception)) op.exception = parseException(fields.exception);
  if (!isAbsent(fields.node)) op.server = excerpt(toName(fields.node) ?? printEdn(fields.node));
  if (fields["final?"] === true) op.final = true;
  if (fields["seek-to-beginning?"] === true) op.seekToBeginning = true;
  if (!isAbsent(fields["rebalance-log"])) op.rebalanceLog = fields["rebalance-log"];
  return op;
}

function parseIndex(datum: Datum | undefined): number {
  return toInteger(datum) ?? rejectField("index", "an integer below 2^53", datum);
}

function parseTime(datum: Datum): number {
  // Unix time in nanoseconds exceeds 2^53. Rounding it by a few hundred nanoseconds does no harm.
  if (typeof datum === "bigint") return Number(datum);
  return toInteger(datum) ?? rejectField("time", "an integer, in nanoseconds, or left out", datum);
}

function parseType(datum: Datum | undefined): OperationType {
  const name = toName(datum);
  if (name === "invoke" || name === "ok" || name === "fail" || name === "info") return name;
  return rejectField("type", ":invoke, :ok, :fail or :info", datum);
}

function parseProcess(datum: Datum | undefined): Process {
  if (toName(datum) === "nemesis") return "nemesis";
  return toInteger(datum) ?? rejectField("process", "an integer or :nemesis", datum);
}

function parseFunction(datum: Datum | undefined, value: Datum, process: Process): string {
  const name = toName(datum);
  if (name !== null) return name;
  // Composed nemeses have functions such as `[:clock :bump]`. No verdict depends on them.
  if (process === "nemesis" && !isAbsent(datum)) return printEdn(datum);
  // Elle's histories may omit `:f`, because all of their operations are transactions.
  if (isAbsent(datum) && (value === null || isTransaction(value))) return "txn";
  return rejectField("f", "a keyword, such as :read", datum);
}

/** Keeps the outermost exception, which is the one that Jepsen counts. */
function parseException({ via, cause }: DatumRecord): OperationException {
  const outermost = isVector(via) ? via[0] : undefined;
  const { type, message } = isRecord(outermost) ? outermost : {};
  const text = typeof message === "string" ? message : cause;
  return {
    class: type instanceof EdnSymbol ? type.name : "java.lang.Throwable",
    message: typeof text === "string" ? text : "",
  };
}

function rejectField(field: string, expected: string, found: Datum | undefined): never {
  const actual = found === undefined ? "missing" : excerpt(printEdn(found));
  throw new OperationFieldError(field, `an operation's :${field} should be ${expected}, but is ${actual}`);
}

/** Other languages' names for nil. In EDN they are symbols, so they would count as ordinary values. */
const NIL_IN_OTHER_LANGUAGES = /^(?:null|none|undefined|<nil>)$/i;

/**
 * Rejects values that would mislead a checker. For example, NaN and the infinities cannot appear in a
 * message, and comparisons with them are meaningless.
 *
 * @throws {OperationFieldError} if such a value appears anywhere in `value`
 */
export function assertCheckableValue(value: Datum): void {
  if (typeof value === "number" && !Number.isFinite(value)) {
    throw new OperationFieldError("value", "an operation's :value should not contain NaN or an infinity");
  }
  if (value instanceof EdnSymbol && NIL_IN_OTHER_LANGUAGES.test(value.name)) {
    throw new OperationFieldError("value", `${value.name} is not EDN for a missing value`, {
      advice: "write nil",
    });
  }
  for (const child of listChildren(value)) assertCheckableValue(child ?? null);
}

function listChildren(datum: Datum): Iterable<Datum | undefined> {
  if (datum instanceof Set) return datum;
  if (datum instanceof Map) return [...datum.keys(), ...datum.values()];
  if (datum instanceof Tagged) return [datum.value];
  if (isRecord(datum)) return Object.values(datum);
  return itemsOf(datum) ?? [];
}

export function isAbsent(datum: Datum | undefined): datum is null | undefined {
  return datum === undefined || datum === null;
}

/** Accepts a string in place of a keyword. JSON has no keywords, and some early Jepsen tests used strings. */
export function toName(datum: Datum | undefined): string | null {
  if (datum instanceof Keyword) return datum.name;
  return typeof datum === "string" ? datum : null;
}

/** Accepts `1.0` too, because some tools write all numbers as floats. */
function toInteger(datum: Datum | undefined): number | null {
  const number = datum instanceof Float ? datum.value : datum;
  return typeof number === "number" && Number.isSafeInteger(number) ? number : null;
}

/** Whether a value is a list of micro-operations, such as `[[:r 1 nil] [:append 1 2]]`. */
function isTransaction(value: Datum): boolean {
  return itemsOf(value)?.every((microOp) => toName(itemsOf(microOp)?.[0]) !== null) ?? false;
}
