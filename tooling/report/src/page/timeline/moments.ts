/**
 * Finds the times at which a run does something new. As in a story, repeats do not count: a final phase may ask for
 * a missing record for ten seconds, and a timer may send the same gossip throughout a recovery.
 */
import { fingerprintFields } from "@gossip-glomers/diagnostics";
import {
  isClient,
  type Nanoseconds,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/history";

/** Returns the times at which the run, a fault, an operation or a message starts or ends, in ascending order. */
export function listMoments(run: Run): readonly Nanoseconds[] {
  const times = new Set([0, run.events.at(-1)?.at ?? 0]);
  const seen = new Set<string>();
  for (const message of run.messages.values()) {
    const content = identifyContent(run, message);
    if (seen.has(content)) continue;
    seen.add(content);
    times.add(message.at).add(run.deliveries.get(message.id) ?? message.at);
  }
  const hasMessages = seen.size > 0;
  for (const { process, type, time } of run.history) {
    // The messages of an operation do not show that it has timed out.
    if (process === "nemesis" || type === "info" || !hasMessages) times.add(time);
  }
  return [...times].sort((a, b) => a - b);
}

/** Clients come and go, so all of them count as one. */
function identifyContent(run: Run, message: SendEvent): string {
  const ends = [senderOf(message), message.dest].map((name) => (isClient(name) ? "client" : name));
  return `${ends} ${typeOf(message)} ${run.deliveries.has(message.id)} ${fingerprintFields(message)}`;
}
