/** Finds nodes that never answer a type of request. A timeout fits any history, so no checker objects to them. */
import { isAskedAgain } from "@gossip-glomers/checkers";
import { clientRequests, getOrAdd, Journal, type Run, typeOf } from "@gossip-glomers/history";
import type { Breach } from "./breach.ts";

/** A node may drop its first request while it starts. The client's next one follows a timeout of 5 s. */
const MIN_IGNORED_REQUESTS = 2;

interface Tally {
  /** The id of the first request. */
  readonly first: number;
  asked: number;
  answered: number;
}

export function findIgnoredRequests(run: Run): Breach | null {
  const talliesByType = new Map<string, Map<string, Tally>>();
  // A reply in the idle cluster of the final phase does not make up for a whole run without one.
  const end = run.history.find(isAskedAgain)?.time ?? Number.POSITIVE_INFINITY;
  for (const { request, reply } of clientRequests(run).filter((each) => each.request.at < end)) {
    const talliesByNode = getOrAdd(talliesByType, String(typeOf(request)), () => new Map<string, Tally>());
    const tally = getOrAdd(talliesByNode, request.dest, () => ({ first: request.id, asked: 0, answered: 0 }));
    tally.asked += 1;
    // Only a reply that came too late for its client needs the journal, which is costly to build.
    if ((reply ?? Journal.of(run).replyTo(request)) !== undefined) tally.answered += 1;
  }
  for (const [type, talliesByNode] of talliesByType) {
    const silent = [...talliesByNode].filter(
      ([, { asked, answered }]) => answered === 0 && asked >= MIN_IGNORED_REQUESTS,
    );
    if (silent.length === 0) continue;
    const nodes = new Intl.ListFormat("en-GB").format(silent.map(([node]) => node).sort());
    const count = silent.reduce((sum, [, { asked }]) => sum + asked, 0);
    return {
      label: `unanswered ${type} requests`,
      headline: `${nodes} never answered ${/^[aeiou]/.test(type) ? "an" : "a"} ${type}.`,
      because: `All ${count} ${type} requests to ${nodes} timed out, in a run without faults. The history is valid only because each may or may not have taken effect.`,
      request: Math.min(...silent.map(([, { first }]) => first)),
      messages: [],
    };
  }
  return null;
}
