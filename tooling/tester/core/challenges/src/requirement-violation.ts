/** Finds violations of a challenge's requirements in an otherwise valid run. */
import type { RequirementViolation } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import { hasDemand, type Part } from "./challenges.ts";
import type { Check } from "./conditions.ts";
import { findValueFromService } from "./own-values.ts";

/** A violation of a requirement on the challenge's page. */
export interface LabelledViolation extends RequirementViolation {
  readonly check: Check;
  /** A few words for the table of results. */
  readonly label: string;
}

export function findRequirementViolation(part: Part, run: Run): LabelledViolation | null {
  return hasDemand(part, "own values") ? checkOwnValues(run) : null;
}

function checkOwnValues(run: Run): LabelledViolation | null {
  const found = findValueFromService(run);
  if (found === null) return null;
  const { value, broadcast, read, serviceReply } = found;
  const { dest: origin } = broadcast;
  const { src: service, dest: reader } = serviceReply;
  return {
    check: "own values",
    label: "values kept in a service",
    headline: `${reader} returned value ${value}, which it cannot have received from any node, after a reply from ${service}.`,
    because:
      `A client sent value ${value} to ${origin}, and no chain of messages between nodes led from there to ${reader} before the read. ` +
      "The history is valid, but the challenge asks each node to reply from local state: send the values from node to node.",
    request: read?.id,
    messages: [broadcast.id, serviceReply.id],
  };
}
