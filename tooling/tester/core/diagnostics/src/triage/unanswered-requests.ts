/** Summarises the requests that timed out. */
import { hasUnusableReply, listLossesDuring } from "@gossip-glomers/checkers";
import { type ClientRequest, clientRequests, type Run, typeOf } from "@gossip-glomers/trace";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Counts the requests that timed out without any reply, whatever the reason. A valid run may have some. */
export function describeUnansweredRequests(run: Run): readonly Phrase[] {
  const requests = clientRequests(run).filter((each) => each.hasTimedOut && !hasUnusableReply(run, each));
  const [first] = requests;
  if (first === undefined) return [];
  const byType = [...Map.groupBy(requests, ({ request }) => typeOf(request))];
  const counts = byType.map(([type, { length }]) => ({ type, count: length }));
  const total = phrase("requests-never-answered", { counts, node: first.node, at: first.at });
  const hasLoss = ({ node, at, until }: ClientRequest) =>
    listLossesDuring(run, at, until).some(({ message }) => message.src === node || message.dest === node);
  return requests.every(hasLoss) ? [total, phrase("each-waited-during-loss")] : [total];
}
