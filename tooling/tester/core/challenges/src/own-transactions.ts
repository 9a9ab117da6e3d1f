/**
 * Detects nodes that need a service for their transactions. Partitions never cut off a service, so these
 * nodes pass the official availability check. However, they are not totally available (Bailis et al., "Highly
 * Available Transactions", 2013).
 *
 * A trace cannot show whether a node waited for a reply, or only happened to get it first. So we run a test
 * in which the services' replies are lost. Maelstrom never does that, so this test checks nothing else.
 */

import { CLIENT_TIMEOUT_MS, toRunArguments } from "@gossip-glomers/engine/data";
import {
  bodyField,
  type ClientRequest,
  clientRequests,
  isExactList,
  isService,
  NS_PER_MS,
  type Run,
  SERVICES,
  typeOf,
} from "@gossip-glomers/trace";
import type { Part } from "./challenges.ts";
import { getOfficialOptions } from "./official-options.ts";
import type { LabelledViolation } from "./requirement-violation.ts";

/** The outage begins after the first requests, for which a node may load its state. */
const OUTAGE_START_SECONDS = 1;

/** The outage outlasts a client's timeout. */
const OUTAGE_END_SECONDS = 7;

const RATE = 20;

/** Returns the test as arguments of `glomers test`, without a program. */
export function listOutageArguments(part: Part): readonly string[] {
  const official = getOfficialOptions(part);
  const changes = {
    nemesis: [],
    rate: RATE,
    timeLimitSeconds: OUTAGE_END_SECONDS,
    availability: null,
    finalPhase: false,
  };
  const links = SERVICES.flatMap((service) => official.nodes.map((node) => `${service}->${node}`));
  const outage = `${OUTAGE_START_SECONDS}-${OUTAGE_END_SECONDS}s lose ${links.join(" ")}`;
  return ["-w", official.workload, ...toRunArguments({ ...official, ...changes }), "--at", outage];
}

/**
 * Returns a violation if a transaction failed after the first lost reply, and none with a write succeeded for as
 * long as a client waits.
 */
export function findServiceDependency(run: Run): LabelledViolation | null {
  const lost = [...run.messages.values()].find(({ id, src }) => isService(src) && !run.deliveries.has(id));
  if (lost === undefined) return null;
  const deadline = lost.at + CLIENT_TIMEOUT_MS * NS_PER_MS;
  const txns = clientRequests(run).filter(({ request }) => typeOf(request) === "txn");
  const failed = txns.find((txn) => txn.until > lost.at && hasFailed(txn));
  const isAvailable = txns.some(
    (txn) => txn.at > lost.at && txn.until <= deadline && hasSucceeded(txn) && hasWrite(txn),
  );
  if (failed === undefined || isAvailable) return null;
  return {
    check: "own transactions",
    label: "transactions through a service",
    headline: `The nodes are not totally available: once the replies of ${lost.src} were lost, no transaction with a write succeeded for ${CLIENT_TIMEOUT_MS / 1000} s.`,
    because:
      "The official test misses this, because partitions do not affect the services. The challenge asks a node to complete a transaction " +
      "during a partition: reply from local state, and send the writes from node to node afterwards.",
    request: failed.request.id,
    messages: [lost.id],
  };
}

function hasSucceeded({ reply }: ClientRequest): boolean {
  return reply !== undefined && typeOf(reply) === "txn_ok";
}

function hasFailed({ reply, hasTimedOut }: ClientRequest): boolean {
  return hasTimedOut || (reply !== undefined && typeOf(reply) === "error");
}

function hasWrite({ request }: ClientRequest): boolean {
  const steps = bodyField(request, "txn");
  return isExactList(steps) && steps.some((step) => isExactList(step) && step[0] === "w");
}
