/** Finds the preemptions of a run. The code listing shows what happened during one. */
import { type Nanoseconds, type Preemption, perRun, type Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";

export interface NodePreemption extends Preemption {
  readonly node: string;
  readonly start: Nanoseconds;
  readonly end: Nanoseconds;
}

/** The trace records a preemption after the fact, so its start is computed from `age`. */
export const listPreemptions: (run: Run) => readonly NodePreemption[] = perRun((run) =>
  run.events.flatMap((event) => {
    if (event.kind !== "preempt") return [];
    const { node, at, preemption } = event;
    const start = at - preemption.age;
    return [{ ...preemption, node, start, end: start + preemption.duration }];
  }),
);

/**
 * Whether it is worth rerunning without preemption: a message of the story was handled during a pause. False
 * for a crash, data race or message storm, because those need no further explanation.
 */
export function mayNeedPreemption(run: Run, finding: Finding): boolean {
  return getTraits(finding).question === null && listOvertaken(run, listShown(run, finding)).length > 0;
}

/** Returns a pause of one of the story's handlers, during which another of them ran. */
export function findShownPreemption(run: Run, finding: Finding): NodePreemption | undefined {
  const shown = listShown(run, finding);
  return listOvertaken(run, shown).find(({ message }) => message !== null && shown.has(message));
}

function listOvertaken(run: Run, shown: ReadonlySet<number>): readonly NodePreemption[] {
  return listPreemptions(run).filter(({ overtakenBy }) => overtakenBy.some((id) => shown.has(id)));
}

/** Adds each operation's request, because it identifies the handler and the story may show only the reply. */
function listShown(run: Run, { story }: Finding): ReadonlySet<number> {
  const ids = story.steps.flatMap(({ message, operation = -1 }) => [
    message,
    run.operationEvents.get(operation)?.request,
  ]);
  return new Set(ids.filter((id) => id !== undefined));
}
