/**
 * Finds the preemptions in a run, and checks whether one of them affected the handlers in a finding's story.
 */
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
 * Whether a rerun without preemption is worthwhile, because a message in the story was handled while another
 * handler was preempted. Returns false for a crash, data race or message storm, which need no further
 * explanation.
 */
export function mayNeedPreemption(run: Run, finding: Finding): boolean {
  return (
    getTraits(finding).question === null && listOvertaken(run, listStoryMessageIds(run, finding)).length > 0
  );
}

/** Finds a preemption that paused one handler in the story while another handler in the story ran. */
export function findShownPreemption(run: Run, finding: Finding): NodePreemption | undefined {
  const storyIds = listStoryMessageIds(run, finding);
  return listOvertaken(run, storyIds).find(({ message }) => message !== null && storyIds.has(message));
}

function listOvertaken(run: Run, storyIds: ReadonlySet<number>): readonly NodePreemption[] {
  return listPreemptions(run).filter(({ overtakenBy }) => overtakenBy.some((id) => storyIds.has(id)));
}

/**
 * Lists the ids of the story's messages. Adds each operation's request, because the request identifies the
 * handler, and the story may show only the reply.
 */
function listStoryMessageIds(run: Run, { story }: Finding): ReadonlySet<number> {
  const ids = story.steps.flatMap(({ message, operation = -1 }) => [
    message,
    run.operationEvents.get(operation)?.request,
  ]);
  return new Set(ids.filter((id) => id !== undefined));
}
