/**
 * Validates the argument of `defineWorkload`. Workload files run without type checking, and may be plain
 * JavaScript. Without validation, a typo such as `invariants` for `invariant` would make every run pass.
 */
import { errorRegistry, workloadContracts } from "@gossip-glomers/protocol/internal";
import { type Fields, isPlainObject, isSchema, type Schema, t } from "./schema.ts";
import { quote } from "./user-code.ts";
import { createWorkloadError, type DefinitionPath, type Locate } from "./workload-error.ts";

/** A user-supplied function. Callers must validate its result. */
export type UncheckedFunction = (...args: readonly unknown[]) => unknown;

export interface Message {
  readonly type: string;
  readonly request: Fields;
  readonly reply: Fields;
  /** Maps error names to codes. These errors count as normal answers to the request. */
  readonly errors: ReadonlyMap<string, number>;
  readonly isReadOnly: boolean;
}

export type Messages = ReadonlyMap<string, Message>;

export interface ModelDefinition {
  readonly initial: unknown;
  readonly key: UncheckedFunction | null;
  readonly steps: readonly { readonly message: Message; readonly step: UncheckedFunction }[];
  readonly fingerprint: UncheckedFunction | null;
  readonly leadsTo: UncheckedFunction | null;
  readonly canIgnore: UncheckedFunction | null;
  readonly describeState: UncheckedFunction | null;
}

export interface Definition {
  readonly name: string;
  readonly messages: Messages;
  readonly generate: UncheckedFunction;
  readonly final: UncheckedFunction | null;
  readonly model: ModelDefinition | null;
  readonly invariant: UncheckedFunction | null;
  readonly timeoutMs: number | null;
  readonly locate: Locate;
}

/** An error in the definition. `parseDefinition` catches it and adds the source line. */
class MalformedPart extends Error {
  readonly part: DefinitionPath;

  constructor(part: DefinitionPath, problem: string) {
    super(problem);
    this.part = part;
  }
}

/** @throws {WorkloadError} for the first malformed part */
export function parseDefinition(input: unknown, locate: Locate): Definition {
  try {
    return { ...parseParts(input), locate };
  } catch (error) {
    if (!(error instanceof MalformedPart)) throw error;
    throw createWorkloadError(locate, { part: error.part, problem: error.message });
  }
}

const DEFINITION_KEYS = ["name", "messages", "generate", "final", "model", "invariant", "timeoutMs"];

function parseParts(input: unknown): Omit<Definition, "locate"> {
  const parts = parseObject(input, [], DEFINITION_KEYS);
  const name = parseName(parts.name);
  const messages = parseMessages(parts.messages);
  if (parts.model === undefined && parts.invariant === undefined) {
    throw new MalformedPart([], "does not say what is correct: give it a model, an invariant, or both");
  }
  return {
    name,
    messages,
    generate: parseFunction(parts.generate, ["generate"]),
    final: parseOptionalFunction(parts.final, ["final"]),
    model: parts.model === undefined ? null : parseModel(parts.model, messages),
    invariant: parseOptionalFunction(parts.invariant, ["invariant"]),
    timeoutMs: parseTimeout(parts.timeoutMs),
  };
}

/** Workloads cannot use these names, because their folders would clash with the store's links. */
const STORE_LINKS = ["current", "latest"];

function parseName(name: unknown): string {
  if (typeof name !== "string" || !/^[a-z][\w-]{0,63}$/i.test(name)) {
    throw unexpected(["name"], 'a word of letters, digits, - and _, such as "lock"', name);
  }
  // Reports and other commands treat Maelstrom's workloads specially, and recognise them by name.
  if (Object.hasOwn(workloadContracts, name) || STORE_LINKS.includes(name)) {
    throw new MalformedPart(["name"], `is "${name}", which glomers uses itself; choose another name`);
  }
  return name;
}

function parseTimeout(timeoutMs: unknown): number | null {
  if (timeoutMs === undefined) return null;
  if (typeof timeoutMs === "number" && Number.isFinite(timeoutMs) && timeoutMs > 0) return timeoutMs;
  throw unexpected(["timeoutMs"], "a positive number", timeoutMs);
}

function parseMessages(input: unknown): Messages {
  const entries = Object.entries(parseObject(input, ["messages"]));
  if (entries.length === 0) throw new MalformedPart(["messages"], "is empty; declare at least one request");
  return new Map(entries.map(([type, message]) => [type, parseMessage(type, message)]));
}

function parseMessage(type: string, input: unknown): Message {
  const part = ["messages", type];
  if (type === "init" || type === "error") throw new MalformedPart(part, "is a type of Maelstrom's protocol");
  assertIsWord(type, part);
  const { request, reply, errors, readOnly } = parseObject(input, part, [
    "request",
    "reply",
    "errors",
    "readOnly",
  ]);
  if (readOnly !== undefined && typeof readOnly !== "boolean") {
    throw unexpected([...part, "readOnly"], "true or false", readOnly);
  }
  return {
    type,
    request: parseFields(request ?? {}, [...part, "request"]),
    reply: parseFields(reply ?? {}, [...part, "reply"]),
    errors: parseErrors(errors ?? {}, [...part, "errors"]),
    isReadOnly: readOnly === true,
  };
}

export const ENVELOPE_FIELDS: readonly string[] = ["type", "msg_id", "in_reply_to"];

function parseFields(input: unknown, part: DefinitionPath): Fields {
  if (isSchema(input)) throw new MalformedPart(part, "must name its fields, as in { value: t.integer }");
  const fields: { [name: string]: Schema } = {};
  for (const [name, schema] of Object.entries(parseObject(input, part))) {
    const field = [...part, name];
    if (ENVELOPE_FIELDS.includes(name)) throw new MalformedPart(field, "is a field of every message already");
    assertIsWord(name, field);
    if (!isSchema(schema)) {
      throw unexpected(field, `a schema, built from t.${Object.keys(t).join(", t.")}`, schema);
    }
    fields[name] = schema;
  }
  return fields;
}

function parseErrors(input: unknown, part: DefinitionPath): Message["errors"] {
  const errors = new Map<string, number>();
  for (const [name, code] of Object.entries(parseObject(input, part))) {
    const error = [...part, name];
    assertIsWord(name, error);
    if (typeof code !== "number" || !Number.isInteger(code)) {
      throw unexpected(error, "an error code, such as 22 or 1000", code);
    }
    const registered = errorRegistry.find((entry) => entry.code === code);
    if (registered?.definite === false) {
      throw new MalformedPart(error, `has the code ${code}, which means that the outcome is unknown`);
    }
    if ([...errors.values()].includes(code)) throw new MalformedPart(error, `repeats the code ${code}`);
    // Reject a name that Maelstrom uses for another error. A history records errors by name, so the two
    // errors would be indistinguishable.
    const isTaken = errorRegistry.some((entry) => entry.name === name && entry.code !== code);
    if (isTaken || name === "net-timeout" || name === "unknown") {
      throw new MalformedPart(error, "is Maelstrom's name for another error; choose another name");
    }
    errors.set(name, code);
  }
  return errors;
}

const MODEL_KEYS = ["initial", "key", "step", "fingerprint", "leadsTo", "canIgnore", "describeState"];

function parseModel(input: unknown, messages: Messages): ModelDefinition {
  const { initial, key, step, fingerprint, leadsTo, canIgnore, describeState } = parseObject(
    input,
    ["model"],
    MODEL_KEYS,
  );
  if (initial === undefined) throw unexpected(["model", "initial"], "the first state, such as null", initial);
  if (typeof initial === "function")
    throw unexpected(["model", "initial"], "the first state itself", initial);
  const types = [...messages.keys()];
  if (typeof step === "function") {
    throw new MalformedPart(["model", "step"], `must have a function per message: { ${types.join(", ")} }`);
  }
  const steps = parseObject(step, ["model", "step"], types);
  return {
    initial,
    key: parseOptionalFunction(key, ["model", "key"]),
    steps: [...messages].map(([type, message]) => ({
      message,
      step: parseFunction(steps[type], ["model", "step", type]),
    })),
    fingerprint: parseOptionalFunction(fingerprint, ["model", "fingerprint"]),
    leadsTo: parseOptionalFunction(leadsTo, ["model", "leadsTo"]),
    canIgnore: parseOptionalFunction(canIgnore, ["model", "canIgnore"]),
    describeState: parseOptionalFunction(describeState, ["model", "describeState"]),
  };
}

/** @param keys - the allowed keys. If omitted, any key is allowed. */
function parseObject(
  input: unknown,
  part: DefinitionPath,
  keys?: readonly string[],
): { readonly [key: string]: unknown } {
  if (!isPlainObject(input)) throw unexpected(part, "an object", input);
  const unknownKey = Object.keys(input).find((key) => keys?.includes(key) === false);
  if (unknownKey === undefined) return input;
  throw new MalformedPart([...part, unknownKey], `is unknown; expected one of ${keys?.join(", ")}`);
}

function parseFunction(input: unknown, part: DefinitionPath): UncheckedFunction {
  if (!isFunction(input)) throw unexpected(part, "a function", input);
  // Reject async functions now, rather than after the run, when its history is checked.
  if (input.constructor.name.startsWith("Async")) {
    throw new MalformedPart(part, "is async, but must return its result immediately: remove async and await");
  }
  return input;
}

function parseOptionalFunction(input: unknown, part: DefinitionPath): UncheckedFunction | null {
  return input === undefined ? null : parseFunction(input, part);
}

function isFunction(value: unknown): value is UncheckedFunction {
  return typeof value === "function";
}

/** A name must be a single word, because it appears in scripts and as a keyword in history.edn. */
function assertIsWord(name: string, part: DefinitionPath): void {
  if (!/^[a-z][\w-]*$/i.test(name))
    throw new MalformedPart(part, "must be a word of letters, digits, - and _");
}

function unexpected(part: DefinitionPath, expected: string, found: unknown): MalformedPart {
  const actual = found === undefined ? "missing" : quote(found);
  return new MalformedPart(part, `must be ${expected}, but is ${actual}`);
}
