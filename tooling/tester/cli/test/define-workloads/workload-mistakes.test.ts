/** A mistake in a workload file is explained at its line. */
import { test } from "vitest";
import {
  ACQUIRE_STEP,
  CHOICE,
  expectExplanation,
  explainMistake,
  LOCK,
  MODEL,
} from "../utils/workload-mistakes.ts";

/**
 * Each case replaces some text in the lock workload's source. The mistake is on the first line of the
 * replacement.
 */
const MISTAKES: readonly (readonly [title: string, from: string, to: string, message: string])[] = [
  ["a syntax error", 'name: "lock",', 'name: "lock" "service",', "has a syntax error"],
  ["a syntax error that only V8 sees", "if (last?", "let a; let a; if (last?", "has a syntax error"],
  ["no export", "export default", "const lock =", "has no default export"],
  [
    "an export that is not a workload",
    "export default defineWorkload(",
    "export default (",
    "is not a workload",
  ],
  [
    "an import that does not exist",
    "import {",
    'import "./helper.ts"; import {',
    "cannot import ./helper.ts",
  ],
  ["an error at the top level", "export default", "JSON.parse('');export default", "threw SyntaxError"],
  ["a misspelled key", MODEL, "  invariants: () => [],\n  model: {", "invariants is unknown"],
  ["the name of a built-in workload", '"lock"', '"lin-kv"', "choose another name"],
  ["a field without a schema", "owner: t.integer", "owner: t.int", "request.owner must be a schema"],
  ["an indefinite code as an answer", "locked: 22", "locked: 13", "the outcome is unknown"],
  ["a throwing generator", CHOICE, "last.request.lock", "generate threw TypeError"],
  ["Math.random", CHOICE, "String(Math.random())", "generate calls Math.random()"],
  ["Math.random at the top level", "export default", "Math.random(); export default", "calls Math.random()"],
  ["Date.now", CHOICE, "String(Date.now())", "generate calls Date.now()"],
  ["new Date", CHOICE, "String(new Date())", "generate calls new Date()"],
  ["a throwing step", ACQUIRE_STEP, "(holder) => holder.owner", "model.step.acquire threw TypeError"],
  ["a step that reads the clock", ACQUIRE_STEP, "() => ({ state: Date.now() })", "acquire calls Date.now()"],
  ["an async step", ACQUIRE_STEP, `async ${ACQUIRE_STEP}`, "model.step.acquire is async"],
  ["a step that returns a promise", ACQUIRE_STEP, "() => Promise.reject(1)", "returned a promise"],
  [
    "a step that returns a bare state",
    ACQUIRE_STEP,
    "(_, { owner }) => owner",
    "must return { state, reply }",
  ],
  [
    "a step with an undeclared error",
    ACQUIRE_STEP,
    '() => ({ error: "busy" })',
    "does not declare that error",
  ],
  [
    "a step with an undeclared field",
    ACQUIRE_STEP,
    "() => ({ reply: { a: 1 } })",
    "a is not a declared field",
  ],
  ["a state that is not data", ACQUIRE_STEP, "() => ({ state: new URL('a:b') })", "an instance of URL"],
  [
    "a changed request",
    ACQUIRE_STEP,
    "(_, request) => { request.owner = 1; }",
    "changes one of its arguments",
  ],
  ["a key that is missing", "({ lock }) => lock", "({ name }) => name", "model.key must return a string"],
  ["a throwing invariant", MODEL, `  *invariant() { null.length; },\n${MODEL}`, "invariant threw TypeError"],
  [
    "an invariant that returns a boolean",
    MODEL,
    `  invariant: () => true,\n${MODEL}`,
    "must return or yield",
  ],
  [
    "a violation whose name is not a string",
    MODEL,
    `  invariant: () => [{ name: 1, message: "no", calls: [] }],\n${MODEL}`,
    "whose name is 1",
  ],
  [
    "a final that returns no list",
    MODEL,
    `  final: () => ({ type: "release" }),\n${MODEL}`,
    "must return a list",
  ],
];

test.each(MISTAKES)("%s", async (_, from, to, message) => {
  expectExplanation(await explainMistake(LOCK.replace(from, to)), LOCK, from, message);
});

test.each([
  ["a request that breaks its schema", "1", "breaks messages.acquire.request: lock must be string"],
  ["a counter instead of the seed", "String(globalCount++)", "for the same arguments"],
])("%s is reported at the generator", async (_, lock, message) => {
  const source = `${LOCK.replace(CHOICE, lock)}\nvar globalCount = 0;`;
  expectExplanation(await explainMistake(source), source, "generate(", message);
});

test.each([
  ["array", "[]", "state.push(1)"],
  ["object", "{ holder: null }", "state.holder = 1"],
  ["Map", "new Map()", "state.set(1, 1)"],
])("a step that changes its state, an %s", async (_, initial, mutation) => {
  const source = LOCK.replace("null as number | null", initial).replace(
    ACQUIRE_STEP,
    `(state) => {\n${mutation};\nreturn { state };\n}`,
  );
  expectExplanation(
    await explainMistake(source),
    source,
    mutation,
    "model.step.acquire changes one of its arguments",
  );
});
