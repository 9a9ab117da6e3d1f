/** Validates a stored `code.json`, which is untrusted input. */
import type { LineFact, RunCode } from "@gossip-glomers/trace";
import { isNumber, isText, listOf, nullable, objectWith, optional, type Test } from "./shapes.ts";

export const CODE_FILE = "code.json";

const FACT_FIELDS: { readonly [kind in LineFact["kind"]]: Test } = {
  "assertion-fails": objectWith({ name: isText, actual: isText, expected: isText }),
  "not-decoded": objectWith({ name: isText }),
  "not-encoded": objectWith({ name: isText }),
  stalled: objectWith({ duration: isNumber }),
  delayed: objectWith({ duration: isNumber, count: isNumber }),
  settles: objectWith({ value: isText, peer: isText, from: isText, nextMessage: optional(isNumber) }),
  "precedes-registration": objectWith({ file: isText, line: isNumber }),
  "late-reply": objectWith({}),
  "no-reply": objectWith({}),
  unanswered: objectWith({}),
};

const isFact: Test = (value) =>
  Object.entries(FACT_FIELDS).some(([kind, hasFields]) => hasFields(value) && Object(value).kind === kind);

const isLine = objectWith({
  file: isText,
  line: isNumber,
  role: isText,
  action: optional(isText),
  thread: optional(isNumber),
  call: optional(isNumber),
  segment: optional(isNumber),
  resumption: optional(objectWith({ order: isNumber, values: listOf(isText), messages: listOf(isNumber) })),
  interference: optional(listOf(isText)),
  order: optional(isNumber),
  waited: optional(isNumber),
  logged: optional(listOf(isText)),
  reads: optional(listOf(isText)),
  writes: optional(listOf(isText)),
  assigns: optional(listOf(isText)),
  origins: optional(listOf(isNumber)),
  lastWrites: optional(listOf(isNumber)),
  values: listOf(objectWith({ name: isText, text: isText, before: optional(isText) })),
  messages: listOf(isNumber),
  arrivals: optional(listOf(objectWith({ id: isNumber, sentOrder: isNumber, order: isNumber }))),
  facts: listOf(isFact),
  visits: listOf(objectWith({ file: isText, line: isNumber, node: isText, by: isNumber })),
});

const isExecution = objectWith({
  node: isText,
  at: isNumber,
  message: nullable(isNumber),
  lines: listOf(isLine),
  calls: optional(listOf(objectWith({ name: isText, caller: optional(isNumber) }))),
  omittedLineCount: isNumber,
  crashedAt: nullable(isNumber),
});

const hasCodeShape = objectWith({
  sources: listOf(objectWith({ file: isText, text: isText })),
  executions: listOf(isExecution),
});

function isRunCode(value: unknown): value is RunCode {
  return hasCodeShape(value);
}

/** Drops the `call-always-fails` fact that earlier releases stored, so that their listings still open. */
function omitRetiredFacts(key: string, value: unknown): unknown {
  if (key !== "facts" || !Array.isArray(value)) return value;
  return value.filter((fact: unknown) => Object(fact).kind !== "call-always-fails");
}

/** Returns null if the text is malformed. */
export function parseRunCode(text: string): RunCode | null {
  try {
    const code: unknown = JSON.parse(text, omitRetiredFacts);
    return isRunCode(code) ? code : null;
  } catch {
    return null;
  }
}
