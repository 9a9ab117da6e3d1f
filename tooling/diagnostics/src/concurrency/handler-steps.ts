/** The steps of a story that take place inside a node, and the messages that led to them. */

import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { messageStep } from "../steps/steps.ts";
import type { Step } from "../story.ts";
import type { Phrase } from "../wording/phrase.ts";

/** No message shows what a goroutine does, so the step is drawn like a silence. */
export function goroutineStep(node: string, at: Nanoseconds, phrase: Phrase, isGuilty = false): Step {
  // A wait can begin while the nodes are set up, before the trace's time 0.
  return { role: "silence", phrase, at: Math.max(0, at), node, ...(isGuilty && { isGuilty, isWrong: true }) };
}

/** Shows the messages that goroutines were handling. A null stands for a goroutine that handles none. */
export function handledMessageSteps(run: Run, messages: readonly (number | null)[]): readonly Step[] {
  return messages.flatMap((id) => {
    const message = id === null ? undefined : run.messages.get(id);
    return message === undefined ? [] : [messageStep(run, message)];
  });
}
