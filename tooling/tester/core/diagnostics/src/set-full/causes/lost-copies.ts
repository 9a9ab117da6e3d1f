/**
 * Finds the kills that destroyed the copies of a value. Ignores a kill if the node sent or received the value
 * again afterwards.
 */
import { listCrashes, type Nanoseconds, senderOf } from "@gossip-glomers/trace";
import { explainRestart } from "../../causes/restart.ts";
import { joinCauses } from "../../finding/cause.ts";
import { listFaultSteps } from "../../steps/fault-steps.ts";
import { phrase } from "../../wording/phrase.ts";
import { findLastReadWith, listHolders, type MissingValue } from "../missing-value.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/**
 * Adds node kills to `cause` if they explain the loss. The kill must fall between the node's last contact
 * with the value and the failing read.
 */
export function addKills(
  missing: MissingValue,
  heldAt: Nanoseconds,
  cause: MissingValueCause,
): MissingValueCause {
  const { node, read } = cause;
  if (read === undefined) return cause;
  const { run } = missing.flow;
  const readAt = read.completion.time;
  const restart = explainRestart(run, node, Math.max(heldAt, findLastContact(missing, node, readAt)), readAt);
  if (restart === undefined) return cause;
  const withRestart = { ...cause, ...restart, ...joinCauses(cause, restart) };
  if (restart.faultSteps === undefined) return withRestart;

  // Other nodes may have had a copy too. Show their kills, to explain why the value did not survive there.
  const drawnNodes = new Set(restart.faultSteps.map((step) => step.node));
  const kills = listHolders(missing)
    .filter((holder) => missing.lackingNodes.includes(holder) && !drawnNodes.has(holder))
    .flatMap((holder) => findKillAfterLastContact(missing, holder, readAt) ?? []);
  if (kills.length === 0) return withRestart;
  const nodes = kills.map((kill) => kill.node);
  const lastAt = Math.max(...kills.map(({ from }) => from));
  const killSteps = listFaultSteps(run, 0, readAt, kills).filter(({ role }) => role === "killed");
  return {
    ...withRestart,
    facts: [...withRestart.facts, phrase("holders-killed", { nodes, lastAt })],
    faultSteps: [...restart.faultSteps, ...killSteps],
  };
}

function findKillAfterLastContact(missing: MissingValue, node: string, until: Nanoseconds) {
  const since = findLastContact(missing, node, until);
  return listCrashes(missing.flow.run, node).find(({ from }) => since <= from && from <= until);
}

/** Returns the last time before `until` at which a node received, sent or returned the value. */
function findLastContact(missing: MissingValue, node: string, until: Nanoseconds): Nanoseconds {
  const { flow, dissemination, request, arrivals } = missing;
  const { deliveries } = flow.run;
  const firstArrival = arrivals.get(node) ?? request;
  const times = [
    firstArrival && deliveries.get(firstArrival.id),
    findLastReadWith(missing, node)?.completion.time,
  ];
  for (const message of dissemination.isCertain ? dissemination.messages : []) {
    const { id, dest, at } = message;
    if (senderOf(message) === node) times.push(at);
    if (dest === node) times.push(deliveries.get(id));
  }
  let lastAt = 0;
  for (const time of times) {
    if (time !== undefined && time <= until) lastAt = Math.max(lastAt, time);
  }
  return lastAt;
}
