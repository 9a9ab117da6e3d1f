/** Gives a story to what fails a challenge although no checker objects to it: a breach, or a missed limit. */
import { clientRequests, type Run } from "@gossip-glomers/history";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { explainSkip } from "../triage/no-reply.ts";
import { explainFirstException } from "../triage/uncaught-error.ts";
import { phrase } from "../wording/phrase.ts";

/** The challenge words its own demands, and names the messages that show one case. */
export interface Objection {
  readonly headline: string;
  readonly because: string;
  /** The id of a client's request whose reply is wrong, or missing. */
  readonly request?: number | undefined;
  /** The ids of further messages. Beside a request, the last one is the root cause. */
  readonly messages: readonly number[];
}

export function explainObjection(
  run: Run,
  kind: "disqualified" | "missed-limit",
  objection: Objection,
): readonly Finding[] {
  const headline = phrase("challenge-unmet", { text: objection.headline });
  const demand = phrase("challenge-demand", { text: objection.because });
  // As in any failed run, the story is that of an exception, if the nodes have thrown one.
  const exception = explainFirstException(run);
  if (exception !== undefined) {
    const because = [demand, exception.headline, ...(exception.because ?? [])];
    return buildFindings(run, kind, "error", [{ ...exception, headline, because }]);
  }
  const shown = showCase(run, objection);
  const because = [...(shown.because ?? []), demand];
  return buildFindings(run, kind, "error", [
    { ...shown, headline, because, signature: shown.signature ?? kind },
  ]);
}

/** Whether an objection's story is about one execution, whose lines are worth recording. A missed limit's is not. */
export function hasExecution({ kind, story }: Finding): boolean {
  return kind === "disqualified" || (kind === "missed-limit" && story.failedAt !== undefined);
}

function showCase(run: Run, objection: Objection): Omit<FindingCase, "headline"> {
  const asked = clientRequests(run).find(({ request }) => request.id === objection.request);
  const messages = objection.messages.flatMap((id) => run.messages.get(id) ?? []);
  if (asked === undefined) return { steps: listWitnessSteps(run, { messages }) };
  if (asked.hasTimedOut) return explainSkip(run, asked);
  const cause = { facts: [], cited: messages };
  return { steps: listWitnessSteps(run, { messages: [asked.request], symptom: asked.reply, cause }) };
}
