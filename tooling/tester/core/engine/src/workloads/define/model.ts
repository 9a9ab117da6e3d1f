/** Adapts a definition's model, which has a step per message, to the checkers' `Model`. */
import type { Malformed, Model, ModelOperation, Transition } from "@gossip-glomers/checkers";
import type { Definition, Message, Messages, ModelDefinition, UncheckedFunction } from "./definition.ts";
import { decodeJson, type Payload, sketchValue } from "./operation-value.ts";
import { findFieldViolation, isPlainObject } from "./schema.ts";
import { quote, UserFunction } from "./user-code.ts";
import type { Locate } from "./workload-error.ts";

/** An operation whose input is the request's fields, and whose output is the reply's. */
export type MessageOperation = ModelOperation<string, Payload, Payload>;

type Step = Model<unknown, MessageOperation>["step"];

/**
 * A search takes millions of steps, so only this many calls of each step function are tested for determinism.
 */
const PURITY_TESTS_PER_STEP = 20;

export function createModel(
  definition: Definition,
  model: ModelDefinition,
): Model<unknown, MessageOperation> {
  const { messages, locate } = definition;
  const { initial, key, fingerprint, leadsTo, describeState } = model;
  const steps = new Map(
    model.steps.map(({ message, step }) => [message.type, adaptStep(message, step, locate)]),
  );
  return {
    initial,
    errors: [...messages.values()].flatMap(({ errors }) => [...errors.keys()]),
    parse: (op) => parseOperation(messages, op),
    step: (state, op) => steps.get(op.f)?.(state, op) ?? [],
    isReadOnly: ({ f }) => messages.get(f)?.isReadOnly === true,
    ...(key !== null && { key: ({ f, input }) => findKey(definition, f, input) }),
    ...(fingerprint !== null && {
      fingerprint: (state) => callForScalar(fingerprint, state, "fingerprint", locate),
    }),
    ...(leadsTo !== null && { leadsTo: adaptLeadsTo(leadsTo, locate) }),
    ...(describeState !== null && { describeState: adaptDescribeState(describeState, locate) }),
  };
}

function adaptLeadsTo(
  leadsTo: UncheckedFunction,
  locate: Locate,
): (state: unknown, read: MessageOperation) => boolean {
  const caller = new UserFunction(locate, ["model", "leadsTo"]);
  // `output` is undefined if the read got an error. When `leadsTo` returns false, the search may merge
  // states. Compare strictly with `false`, so that a forgotten `return` in the user's function cannot change
  // a verdict.
  return (state, { output }) => output === undefined || caller.watch(() => leadsTo(state, output)) !== false;
}

function adaptDescribeState(describeState: UncheckedFunction, locate: Locate): (state: unknown) => string {
  const caller = new UserFunction(locate, ["model", "describeState"]);
  return (state) => caller.watch(() => String(describeState(state)));
}

export function parseOperation(
  messages: Messages,
  { f, input, output }: ModelOperation,
): MessageOperation | Malformed {
  const message = messages.get(f);
  if (message === undefined) return { expected: `that of ${[...messages.keys()].join(", ")}` };
  const request = decodeJson(message, "request", input);
  const reply = output === undefined ? undefined : decodeJson(message, "reply", output);
  if (request !== null && reply !== null) return { f, input: request, output: reply };
  return { expected: sketchValue(message, { ...message.request, ...message.reply }) };
}

/** Returns the key of a request, or null if the workload has no keys. */
export function findKey(
  { model, locate }: Definition,
  type: string,
  request: Payload,
): string | number | null {
  const key = model?.key ?? null;
  return key === null ? null : callForScalar(key, { type, ...request }, "key", locate);
}

function callForScalar(
  fn: UncheckedFunction,
  argument: unknown,
  name: string,
  locate: Locate,
): string | number {
  const caller = new UserFunction(locate, ["model", name]);
  const result = caller.call(
    () => fn(argument),
    () => quote(argument),
  );
  if (typeof result === "string" || typeof result === "number") return result;
  throw caller.mistake(
    `must return a string or a number, but returned ${quote(result)} for ${quote(argument)}`,
  );
}

function adaptStep(message: Message, step: UncheckedFunction, locate: Locate): Step {
  const caller = new UserFunction(locate, ["model", "step", message.type]);
  const needsReply = Object.values(message.reply).some(({ kind }) => kind !== "optional");
  function toTransition(result: unknown, state: unknown, op: MessageOperation): Transition<unknown, Payload> {
    const transition = parseTransition(result, message, needsReply, op.output);
    if (typeof transition !== "string") return transition;
    throw caller.mistake(
      `returned ${quote(result)}, ${transition}`,
      `It was called with ${describeStepArguments(state, op)}.`,
    );
  }

  let callCount = 0;
  return (state, op) => {
    const action = (): unknown => step(state, op.input, op.output);
    const describeArguments = (): string => describeStepArguments(state, op);
    callCount++;
    const returned =
      callCount <= PURITY_TESTS_PER_STEP
        ? caller.callPure(action, describeArguments)
        : caller.call(action, describeArguments);
    if (!Array.isArray(returned)) return toTransition(returned, state, op);
    return returned.map((result) => toTransition(result, state, op));
  };
}

function describeStepArguments(state: unknown, { input }: MessageOperation): string {
  return `the state ${quote(state)} and the request ${quote(input)}`;
}

/** Returns the transition, or a clause that says what is wrong with the step's result. */
function parseTransition(
  result: unknown,
  message: Message,
  needsReply: boolean,
  observed: Payload | undefined,
): Transition<unknown, Payload> | string {
  const wrongShape = "but must return { state, reply }, { error }, or a list of those";
  if (!isPlainObject(result)) return wrongShape;
  for (const name in result) {
    if (name !== "state" && name !== "reply" && name !== "error") return wrongShape;
  }
  const { state, reply, error } = result;
  if (error !== undefined) {
    if (state !== undefined || reply !== undefined) return "but an error has no reply, and changes no state";
    if (typeof error === "string" && message.errors.has(error)) return { error };
    return `but messages.${message.type}.errors does not declare that error`;
  }
  // Reject `state: undefined`, which usually comes from a failed lookup, instead of treating it as "no
  // change".
  if ("state" in result && state === undefined) return "but the state must not be undefined; use null";
  if (reply === undefined) {
    if (needsReply) return "which lacks the reply. To allow any reply, add reply: {}";
    return state === undefined ? {} : { state };
  }
  if (!isPlainObject(reply))
    return `but a reply has fields: ${Object.keys(message.reply).join(", ") || "none"}`;
  const violation = findFieldViolation(message.reply, reply);
  if (violation !== null) {
    return `which breaks messages.${message.type}.reply: ${violation.path.slice(1)} ${violation.message}`;
  }
  // Accept the node's value for any field that the step leaves out.
  const output: Payload = Object.assign({}, observed, reply);
  return state === undefined ? { output } : { state, output };
}
