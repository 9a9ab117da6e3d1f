/** Finds violations of a challenge's requirements in an otherwise valid run. */
import type { RequirementViolation } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/history";
import type { RunResult } from "../run/outcome.ts";
import { hasDemand, type Part } from "./challenges.ts";
import { findServiceDependency } from "./own-transactions.ts";
import { findValueFromService } from "./own-values.ts";

/** A violation of a requirement on the challenge's page. */
export interface LabelledViolation extends RequirementViolation {
  /** A few words for the table of results. */
  readonly label: string;
}

type RecordedRun = Pick<RunResult, "run" | "header">;

export function findRequirementViolation(part: Part, recorded: RecordedRun): LabelledViolation | null {
  if (hasDemand(part, "own values")) return checkOwnValues(recorded.run);
  return hasDemand(part, "own transactions") ? checkOwnTransactions(recorded) : null;
}

function checkOwnTransactions({ run, header }: RecordedRun): LabelledViolation | null {
  const found = findServiceDependency(run, header);
  if (found === null) return null;
  return {
    label: "transactions through a service",
    headline: `The nodes are not totally available: each of ${found.count} transactions with a write waited for a service, the first for ${found.serviceReply.src}.`,
    because:
      "The history is valid only because partitions do not affect the services. The challenge asks a node to complete a transaction " +
      "during a partition: reply from local state, and send the writes from node to node afterwards.",
    request: found.request.id,
    messages: [found.serviceReply.id],
  };
}

function checkOwnValues(run: Run): LabelledViolation | null {
  const found = findValueFromService(run);
  if (found === null) return null;
  const { value, broadcast, read, serviceReply } = found;
  const { dest: origin } = broadcast;
  const { src: service, dest: reader } = serviceReply;
  return {
    label: "values kept in a service",
    headline: `${reader} returned value ${value}, which it cannot have received from any node, after a reply from ${service}.`,
    because:
      `A client sent value ${value} to ${origin}, and no chain of messages between nodes led from there to ${reader} before the read. ` +
      "The history is valid, but the challenge asks each node to reply from local state: send the values from node to node.",
    request: read?.id,
    messages: [broadcast.id, serviceReply.id],
  };
}
