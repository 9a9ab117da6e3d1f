/** Explains a run that the checkers accept, but that violates a challenge requirement or misses a limit. */
import { clientRequests, type Run } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { explainSkip } from "../triage/no-reply.ts";
import { explainFirstException } from "../triage/uncaught-error.ts";
import { phrase } from "../wording/phrase.ts";

/**
 * Describes a violated requirement in the challenge's own words. The message ids point to one example of the
 * violation.
 */
export interface RequirementViolation {
  readonly headline: string;
  readonly because: string;
  /** The id of a client's request whose reply is wrong, or missing. */
  readonly request?: number | undefined;
  /**
   * The ids of other messages to show. If `request` is set, the last of these messages is marked as the root
   * cause.
   */
  readonly messages: readonly number[];
  /** The id of a message in `messages` that its sender delayed. That message is marked as the root cause. */
  readonly delayed?: number | undefined;
}

export function explainRequirementViolation(
  run: Run,
  kind: "disqualified" | "missed-limit",
  violation: RequirementViolation,
): readonly Finding[] {
  const headline = phrase("challenge-unmet", { text: violation.headline });
  const demand = phrase("challenge-demand", { text: violation.because });
  // If a node threw an exception, explain that, as for any failed run.
  const exception = explainFirstException(run);
  if (exception !== undefined) {
    const because = [demand, exception.headline, ...(exception.because ?? [])];
    return buildFindings(run, kind, "error", [{ ...exception, headline, because }]);
  }
  const example = buildExample(run, violation);
  const because = [...(example.because ?? []), demand];
  return buildFindings(run, kind, "error", [
    { ...example, headline, because, signature: example.signature ?? kind },
  ]);
}

/**
 * Whether the finding points to specific code that a node executed. Only then is it worth recording source
 * lines. For a `missed-limit` finding, this requires that a node raised an error or delayed a value.
 */
export function hasExecution({ kind, story }: Finding): boolean {
  if (kind !== "missed-limit") return kind === "disqualified";
  return story.failedAt !== undefined || story.steps.some(({ isRootCause }) => isRootCause);
}

function buildExample(run: Run, violation: RequirementViolation): Omit<FindingCase, "headline"> {
  const clientRequest = clientRequests(run).find(({ request }) => request.id === violation.request);
  const messages = violation.messages.flatMap((id) => run.messages.get(id) ?? []);
  const rootCause = messages.find(({ id }) => id === violation.delayed);
  if (clientRequest === undefined) return { steps: listWitnessSteps(run, { messages, rootCause }) };
  if (clientRequest.hasTimedOut) return explainSkip(run, clientRequest);
  const cause = { facts: [], cited: messages };
  return {
    steps: listWitnessSteps(run, { messages: [clientRequest.request], symptom: clientRequest.reply, cause }),
  };
}
