/** Advice for nodes that cannot serve requests at once, such as a Raft before its first election. */
import { formatScript, isServedOnlyAtEnd, shellQuote, type TestOptions } from "@gossip-glomers/engine";
import { seconds } from "@gossip-glomers/simulator";
import { isNoSuccess } from "../run/cause.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript } from "../shrink/changes.ts";

/** Long enough for an election with the usual timeouts. */
const START_DELAY_SECONDS = 2;

/**
 * Suggests starting the operations later, if they start early and one of them never succeeded before the final
 * phase. Otherwise returns null.
 */
export function adviseLateStart({ outcome, options }: CompletedRun): string | null {
  const startsEarly = getScript(options).operations.some(({ at }) => at < seconds(START_DELAY_SECONDS));
  const isUnserved = isNoSuccess(outcome) || (outcome.kind === "judged" && isServedOnlyAtEnd(outcome.judged));
  if (!startsEarly || !isUnserved) return null;
  return (
    "An operation never succeeds even in the usual order. If the nodes first need time, for example to elect\n" +
    "a leader, start the operations later. These are the same ones, " +
    `${START_DELAY_SECONDS} s later:\n${formatDelayedScript(options)}`
  );
}

function formatDelayedScript(options: TestOptions): string {
  const delay = seconds(START_DELAY_SECONDS);
  const { operations, faults } = getScript(options);
  const delayed = {
    operations: operations.map((operation) => ({ ...operation, at: operation.at + delay })),
    faults: faults.map((fault) => ({ ...fault, from: fault.from + delay, to: fault.to + delay })),
  };
  return formatScript(delayed, options.nodes)
    .map((line) => `  --at ${shellQuote(line)}`)
    .join(" \\\n");
}
