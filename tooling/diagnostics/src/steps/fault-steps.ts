/** The steps of a story that no message tells: the network was cut or is whole again, a node was killed or ended by itself. */

import { perRun, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, Operation } from "@gossip-glomers/history";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import { sortSteps } from "./arrange.ts";

/** Every cut, heal, kill and restart between two times, and every node that ended by itself. */
export function faultSteps(run: Run, from: Nanoseconds, to: Nanoseconds): readonly Step[] {
  const isWithin = (at: number) => at >= from && at <= to;
  const planned = run.history.filter(({ process, time }) => process === "nemesis" && isWithin(time));
  const exits = run.faults.flatMap(({ node, at, fault }): Step[] =>
    fault.fault === "exited" && isWithin(at)
      ? [{ role: "killed", phrase: phrase("step-exits", { node }), at, node }]
      : [],
  );
  return sortSteps([...planned.flatMap((operation) => nemesisSteps(run, operation)), ...exits]);
}

/** The same of the whole run. */
export const allFaultSteps: (run: Run) => readonly Step[] = perRun((run) =>
  faultSteps(run, 0, Number.POSITIVE_INFINITY),
);

/** The first restart of a node between two of its steps in a story. */
export function restartStepsWithin(run: Run, steps: readonly Step[]): readonly Step[] {
  const areBefore = ({ node, at }: Step) =>
    new Set(steps.flatMap((one) => (one.node === node ? one.at < at : [])));
  return allFaultSteps(run)
    .filter((step) => step.role === "restarted" && areBefore(step).size === 2)
    .slice(0, 1);
}

type NodeFaultId = "step-killed" | "step-restarted" | "step-paused" | "step-resumed";

/** Operations of the nemesis on nodes, by name. Their value says which nodes: `{"n1" :killed}`. */
const NODE_FAULTS: { readonly [f: string]: { readonly role: Step["role"]; readonly id: NodeFaultId } } = {
  kill: { role: "killed", id: "step-killed" },
  start: { role: "restarted", id: "step-restarted" },
  pause: { role: "cut", id: "step-paused" },
  resume: { role: "healed", id: "step-resumed" },
};

/** What an operation of the nemesis did: one step for the network, or one for each node. An invocation has done nothing yet. */
export function nemesisSteps(run: Run, { f, value, time: at, index }: Operation): readonly Step[] {
  const known = NODE_FAULTS[f];
  if (known !== undefined && value instanceof Map) {
    const { role, id } = known;
    const nodes = [...value.keys()].map(String);
    return nodes.map((node) => ({ role, phrase: phrase(id, { node }), at, node, operation: index }));
  }
  const grudge = Array.isArray(value) && value[1] instanceof Map ? value[1] : null;
  if (grudge !== null) {
    const sides = sidesOf(grudge);
    const links = [...grudge].flatMap(([receiver, dropped]) =>
      dropped instanceof Set && dropped.size > 0
        ? { receiver: String(receiver), senders: [...dropped].map(String) }
        : [],
    );
    const sentence =
      sides.length > 1 ? phrase("step-partition", { sides }) : phrase("step-links-cut", { links });
    return links.length > 0 ? [{ role: "cut", phrase: sentence, at, operation: index, sides }] : [];
  }
  const isHealed = (f === "stop-partition" || f === "stop-one-way") && value !== null;
  return isHealed && wasCut(run, f, index)
    ? [{ role: "healed", phrase: phrase("step-healed"), at, operation: index }]
    : [];
}

/** Whether there was anything to heal: Maelstrom heals at the end of every run. */
function wasCut(run: Run, stop: string, before: number): boolean {
  const start = `start${stop.slice("stop".length)}`;
  // Without a value it is an invocation, which did nothing yet.
  const last = run.history.findLast(
    ({ f, value, index }) => index < before && value !== null && (f === stop || f === start),
  );
  return last?.f === start && nemesisSteps(run, last).length > 0;
}

/** The groups into which a partition splits the nodes. Within a group, every node reaches the others, perhaps through a third. */
function sidesOf(grudge: ReadonlyMap<unknown, unknown>): readonly (readonly string[])[] {
  const nodes = [...grudge.keys()].map(String).sort();
  const drops = (receiver: string, source: string): boolean => {
    const dropped = grudge.get(receiver);
    return dropped instanceof Set && dropped.has(source);
  };
  const left = new Set(nodes);
  return nodes.flatMap((first) => {
    if (!left.delete(first)) return [];
    const side = new Set([first]);
    // A set's iteration reaches what is added meanwhile.
    for (const member of side) {
      for (const other of left) {
        if (drops(member, other) && drops(other, member)) continue;
        left.delete(other);
        side.add(other);
      }
    }
    return [[...side].sort()];
  });
}
