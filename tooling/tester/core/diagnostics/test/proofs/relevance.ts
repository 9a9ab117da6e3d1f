/**
 * Verifies that a diagram fits its text. It must show the operations that the text names, and no message
 * that is unrelated to the failure. Readers follow whatever a diagram shows, so even a true step can mislead.
 */
import { printEdn } from "@gossip-glomers/trace";
import type { StoryStep } from "../../src/finding/story.ts";
import type { Phrase } from "../../src/wording/phrase.ts";
import { render } from "../../src/wording/render.ts";
import { isNode, type RawTrace } from "./raw-trace.ts";

/** An operation that a sentence names: its function, and the numbers among its arguments. */
interface NamedOperation {
  readonly f: string;
  readonly numbers: readonly string[];
}

function listNumbers(text: string): readonly string[] {
  // An abbreviation may cut a number in two.
  return text.replace(/\d*…\d*/g, " ").match(/\d+/g) ?? [];
}

function listNamedOperations({ id, params }: Phrase): readonly NamedOperation[] {
  if (id === "register-stale-result") {
    return [params.operation, params.earlier].map(({ f, found, written }) => ({
      f,
      numbers: listNumbers(`${found} ${written}`),
    }));
  }
  const call: unknown = Object(params).call;
  const [, f, input] = (typeof call === "string" && /^([\w-]+)\((.*)/.exec(call)) || [];
  return f === undefined || input === undefined ? [] : [{ f, numbers: listNumbers(input) }];
}

export function findUndrawnOperations(
  facts: readonly Phrase[],
  steps: readonly StoryStep[],
  raw: RawTrace,
): readonly string[] {
  const indices = new Set(steps.map(({ operation }) => operation));
  if (steps.length === 0) return [];
  const isDrawn = ({ f, numbers }: NamedOperation) =>
    raw.events.some((event) => {
      if (event.kind !== "op" || !indices.has(event.op.index) || event.op.f !== f) return false;
      const own = listNumbers(printEdn(event.op.value));
      return numbers.every((number) => own.includes(number));
    });
  const incomplete = facts.filter((fact) => !listNamedOperations(fact).every(isDrawn));
  return incomplete.map((fact) => `Operation not drawn: ${render(fact)}`);
}

/**
 * A message that reaches the failing node after the failure cannot have led to it. The story may show one only if it is blamed,
 * if it is a reply, or if it comes from a node that handles one of the story's operations.
 */
export function findLaterSteps(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const failure = steps.findLast(({ isWrong }) => isWrong);
  if (failure?.role !== "silence" && failure?.role !== "answer") return [];
  const earlier = steps.slice(0, steps.indexOf(failure));
  const handlers = new Set([
    ...steps.filter(({ role }) => role === "request" || role === "answer").map(({ node }) => node),
    ...earlier.map(({ to }) => to),
  ]);
  const problems: string[] = [];
  for (const step of steps) {
    const message = raw.messages.find(({ id }) => id === step.message);
    if (message === undefined || step.role !== "told" || step.isRootCause || step.gives !== undefined)
      continue;
    const isLater = step.to === failure.node && raw.timeAt(message.arrivalPosition) > failure.at;
    const isPartOfOperation = handlers.has(step.node) || message.body.in_reply_to !== undefined;
    if (isLater && !isPartOfOperation) problems.push(`Later than the failure: ${step.sentence}`);
  }
  return problems;
}

/**
 * After a request that timed out, a message between nodes must come from the request's node, or from a node
 * that an earlier step has reached. The step that a cause blames is exempt.
 */
export function findUnrelatedSteps(steps: readonly StoryStep[], raw: RawTrace): readonly string[] {
  const timeout = steps.find(({ isWrong, role }) => isWrong && role === "silence");
  const start = steps.findLastIndex(({ role, node }) => role === "request" && node === timeout?.node);
  if (timeout === undefined || start < 0) return [];
  const reached = new Set([timeout.node]);
  const problems: string[] = [];
  for (const step of steps.slice(start)) {
    const message = raw.messages.find(({ id }) => id === step.message);
    if (message === undefined || !isNode(message.src) || !isNode(message.dest)) continue;
    if (reached.has(step.node) || step.isRootCause) reached.add(message.dest);
    else problems.push(`Unrelated to the request: ${step.sentence}`);
  }
  return problems;
}
