/** A run whose nodes could not be set up has no verdict and no findings, but its failure still has steps. */
import { checkNodeFaults } from "@gossip-glomers/checkers";
import { isClient, Journal, type Run, type SendEvent, typeOf } from "@gossip-glomers/history";
import { explainVerdict } from "../results/explain.ts";
import type { StoryStep } from "../story.ts";
import { render } from "../wording/render.ts";
import { messageStep } from "./steps.ts";

/** Returns the steps of a node's fault, such as a deadlock, and then the request of the setup that failed. */
export function listFailedSetupSteps(run: Run): readonly StoryStep[] {
  const [fault] = explainVerdict(run, checkNodeFaults(run, { maelstromCompat: false }));
  const faultSteps = fault?.story.steps ?? [];
  const request = findFailedRequest(run);
  if (request === undefined) return faultSteps;
  const step = messageStep(run, request);
  return [...faultSteps, { ...step, sentence: render(step.phrase) }];
}

/** An error ends the setup at once, so that other nodes may not have had the time to reply. */
function findFailedRequest(run: Run): SendEvent | undefined {
  const journal = Journal.of(run);
  const requests = [...run.messages.values()].filter(({ src }) => isClient(src));
  const refused = requests.find((request) => {
    const reply = journal.replyTo(request);
    return reply !== undefined && typeOf(reply) === "error";
  });
  return refused ?? requests.find((request) => journal.replyTo(request) === undefined);
}
