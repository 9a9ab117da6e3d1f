/**
 * Lines of JSON back to the events of a run. A trace may come from another version or have been edited, so
 * nothing is believed: each line has the fields of its kind or is an error that names it.
 */
import {
  type ExactJson,
  isExactList,
  isExactRecord,
  isJson,
  mayBeRounded,
  printExactJson,
  readExactJson,
} from "../exact-json.ts";
import type { Operation } from "../operation.ts";
import { DROP_REASONS, type TraceEvent, type TraceHeader } from "../trace.ts";
import { datumFromJson } from "./datum-json.ts";

/** A whole trace. */
export interface Trace {
  readonly header: TraceHeader;
  readonly events: readonly TraceEvent[];
}

/** A line of a trace is not what it should be. */
export class TraceFormatError extends Error {
  override readonly name: string = "TraceFormatError";

  constructor(line: number, problem: string) {
    super(`trace, line ${line}: ${problem}`);
  }
}

/** Reads the text of a trace, the header first. @throws {TraceFormatError} at the first line that is no event */
export function parseTrace(text: string): Trace {
  let header: TraceHeader | null = null;
  const events: TraceEvent[] = [];
  let number = 0;
  // One test of the whole text is much cheaper than one for each line. Without the header, as a harmless 0.5 there makes it slower.
  const isExact = !mayBeRounded(text.slice(text.indexOf("\n")));
  for (const line of text.split("\n")) {
    number++;
    if (line === "") continue;
    try {
      const fields = parse(line, isExact && header !== null);
      if (header === null) header = headerFrom(fields);
      else events.push(eventFrom(fields, DOLLAR_KEY.test(line)));
    } catch (error) {
      throw new TraceFormatError(number, error instanceof Error ? error.message : String(error));
    }
  }
  if (header === null) throw new TraceFormatError(1, "there is no header");
  return { header, events };
}

/** Whether a line may have a key that begins with `$`, which may be written `\u0024`. Most operations have none, and stand as they are. */
const DOLLAR_KEY = /"[$\\]/;

type Fields = { readonly [name: string]: ExactJson | undefined };

/** What a field must be, in words and as a test. */
type Type = readonly [should: string, is: (value: ExactJson | undefined) => boolean];
type Shape = { readonly [name: string]: Type };

const NUMBER: Type = ["a number", (value) => typeof value === "number"];
const TEXT: Type = ["a string", (value) => typeof value === "string"];
const TEXTS: Type = [
  "a list of strings",
  (value) => isExactList(value) && value.every((item) => typeof item === "string"),
];
const OBJECT: Type = ["an object", isExactRecord];
const ANYTHING: Type = ["there", (value) => value !== undefined];

function oneOf(...values: readonly ExactJson[]): Type {
  return [`one of ${values.join(", ")}`, (value) => values.some((known) => known === value)];
}

function orNull([should, is]: Type): Type {
  return [`${should} or null`, (value) => value === null || is(value)];
}

function orNothing([should, is]: Type): Type {
  return [should, (value) => value === undefined || is(value)];
}

const HEADER: Shape = {
  version: oneOf(1),
  workload: TEXT,
  nodes: TEXTS,
  clock: oneOf("virtual", "wall"),
  seed: NUMBER,
  options: ["an object without numbers beyond 2^53", (value) => isExactRecord(value) && isJson(value)],
};

const EVENTS: { readonly [kind: string]: Shape } = {
  op: {
    at: NUMBER,
    op: OBJECT,
    client: orNothing(TEXT),
    node: orNothing(TEXT),
    request: orNothing(NUMBER),
    reply: orNothing(NUMBER),
  },
  send: { at: NUMBER, id: NUMBER, src: TEXT, dest: TEXT, body: ANYTHING },
  recv: { at: NUMBER, id: NUMBER },
  drop: { at: NUMBER, id: NUMBER, reason: oneOf(...DROP_REASONS) },
  log: { at: NUMBER, node: TEXT, line: TEXT },
  fault: { at: NUMBER, node: TEXT, fault: OBJECT },
};

const OPERATION: Shape = {
  index: NUMBER,
  time: NUMBER,
  type: oneOf("invoke", "ok", "fail", "info"),
  process: ["a number or nemesis", (value) => value === "nemesis" || typeof value === "number"],
  f: TEXT,
  value: ANYTHING,
  exception: orNothing([
    "an object with class and message",
    (value) => isExactRecord(value) && TEXT[1](value.class) && TEXT[1](value.message),
  ]),
};

const FAULTS: { readonly [fault: string]: Shape } = {
  "not-json": { line: TEXT, reason: TEXT },
  "malformed-message": { line: TEXT, reason: TEXT },
  "unknown-address": { line: TEXT, address: TEXT },
  "late-reply": { line: TEXT, client: TEXT, request: orNull(NUMBER) },
  exited: { code: orNull(NUMBER), signal: orNull(TEXT), stdout: TEXTS, stderr: TEXTS },
  "trailing-text": { line: TEXT, text: TEXT },
  flood: { stream: oneOf("stdout", "stderr"), line: TEXT, reason: TEXT },
  repeated: { of: TEXT, count: NUMBER },
};

/** @throws {Error} naming the first field that is not as it should be */
function expectShape<Wanted>(value: unknown, shape: Shape): asserts value is Wanted {
  if (!isFields(value)) throw new Error("there should be an object");
  for (const name in shape)
    if (shape[name]?.[1](value[name]) === false) throw new Error(`${name} should be ${shape[name][0]}`);
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** The shape of a kind, which may be any text. */
function shapeOf(shapes: { readonly [kind: string]: Shape }, what: string, kind: ExactJson = null): Shape {
  const shape = typeof kind === "string" && Object.hasOwn(shapes, kind) ? shapes[kind] : undefined;
  if (shape === undefined) throw new Error(`there is no ${what} of the kind ${printExactJson(kind)}`);
  return shape;
}

function headerFrom(line: unknown): TraceHeader {
  if (!isFields(line) || line.kind !== "run")
    throw new Error('the first line should be the header, {"kind":"run",…}');
  const header: unknown = line;
  expectShape<TraceHeader>(header, HEADER);
  return header;
}

/** @param hasTags whether an operation may hold data that JSON has not */
function eventFrom(line: unknown, hasTags: boolean): TraceEvent {
  const { kind, op, fault }: Fields = isFields(line) ? line : {};
  expectShape<TraceEvent>(line, shapeOf(EVENTS, "event", kind));
  if (line.kind === "fault")
    expectShape(fault, shapeOf(FAULTS, "fault", isFields(fault) ? fault.fault : null));
  if (line.kind !== "op") return line;
  const { value = null, error }: Fields = isFields(op) ? op : {};
  expectShape<Operation>(op, OPERATION);
  if (!hasTags) return line;
  const data = { value: datumFromJson(value), ...(error !== undefined && { error: datumFromJson(error) }) };
  return { ...line, op: { ...line.op, ...data } };
}

/** @param isExact - whether `JSON.parse` will do */
function parse(line: string, isExact: boolean): unknown {
  try {
    return isExact ? JSON.parse(line) : readExactJson(line);
  } catch {
    throw new Error(`this is not JSON: ${line.slice(0, 80)}`);
  }
}
