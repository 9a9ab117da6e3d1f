import { compareNodeNames, formatTime, joinWithAnd } from "@gossip-glomers/diagnostics";
import { findPartitions, type Run, summarizePartition } from "@gossip-glomers/trace";
import type { JSX } from "preact";

/**
 * Lists the cut links of each partition that has no separate sides, such as a ring. Hatched lanes cannot show
 * such a partition.
 */
export function CutLinks({
  run,
  nodes,
}: {
  readonly run: Run;
  readonly nodes: readonly string[];
}): JSX.Element {
  const partial = findPartitions(run, nodes).filter(
    ({ grudge }) => summarizePartition(grudge, nodes).sides.length === 0,
  );
  return (
    <>
      {partial.map(({ from, to, grudge }, index) => (
        <details class="lead" key={index}>
          <summary>
            Links cut from {formatTime(from)} to {formatTime(to)}
          </summary>
          {[...grudge].map(([receiver, senders]) => (
            <p key={receiver}>
              {joinWithAnd([...senders].sort(compareNodeNames))} cannot reach {receiver}
            </p>
          ))}
        </details>
      ))}
    </>
  );
}
