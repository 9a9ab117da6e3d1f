/** The clients' side of a story about a missing value: the add, its acknowledgement, and the reads. */
import type { ElementTimeline, SetRead } from "@gossip-glomers/checkers";
import type { Datum, Operation, Run } from "@gossip-glomers/history";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import { historyValue, phrase } from "../wording/phrase.ts";

/** Returns the most important steps first, and at most two of the reads that lack the element. */
export function operationSteps(
  run: Run,
  { element, add, lastPresent }: ElementTimeline,
  readsWithout: readonly SetRead[],
): readonly Step[] {
  const origin = getNode(run, add.invocation);
  // If the origin's own read were left out, the diagram would suggest that it still has the element.
  const isAtOrigin = ({ completion }: SetRead) => getNode(run, completion) === origin;
  const [firstRead, secondRead] = [
    ...readsWithout.filter(isAtOrigin),
    ...readsWithout.filter((read) => !isAtOrigin(read)),
  ];

  const steps = [addStep(run, add.invocation, element)];
  if (firstRead !== undefined) steps.push(readWithoutStep(run, firstRead, element));
  if (add.completion?.type === "ok") {
    steps.push(replyStep(run, add.completion, { phrase: phrase("step-acknowledges", { node: origin }) }));
  }
  if (lastPresent !== null) steps.push(readWithStep(run, lastPresent, element));
  if (secondRead !== undefined) steps.push(readWithoutStep(run, secondRead, element));
  return steps;
}

function addStep(run: Run, invocation: Operation, element: Datum): Step {
  const params = getStepParams(run, invocation, element);
  return requestStep(run, invocation, {
    phrase: phrase("step-gives-value", params),
    ...(params.node === null ? {} : { gives: [params.node] }),
  });
}

function readWithStep(run: Run, { completion }: SetRead, element: Datum): Step {
  const params = getStepParams(run, completion, element);
  return replyStep(run, completion, {
    phrase: phrase("step-reads-value", { ...params, found: "present" }),
    gives: params.node === null ? [] : [params.node],
  });
}

function readWithoutStep(run: Run, { completion, values }: SetRead, element: Datum): Step {
  const params = getStepParams(run, completion, element);
  const found = typeof element === "number" && values.includes(String(element)) ? "string" : "missing";
  return replyStep(run, completion, {
    phrase: phrase("step-reads-value", { ...params, found }),
    isWrong: true,
    takes: params.node === null ? [] : [params.node],
  });
}

function getStepParams(run: Run, operation: Operation, element: Datum) {
  return {
    client: run.operationEvents.get(operation.index)?.client ?? `process ${operation.process}`,
    node: getNode(run, operation),
    value: historyValue(element),
  };
}

/** Null in a history without a trace. */
function getNode(run: Run, { index }: Operation): string | null {
  return run.operationEvents.get(index)?.node ?? null;
}
