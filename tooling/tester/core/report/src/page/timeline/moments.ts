/**
 * Finds the times at which a run does something new. Repeats are ignored: the final phase may request a
 * missing record for ten seconds, and a timer may resend the same gossip throughout the recovery period.
 */
import {
  fingerprintFields,
  isClient,
  type Nanoseconds,
  type Run,
  type SendEvent,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";

/**
 * Returns the times at which the run, a fault, an operation or a message starts or ends, in ascending order.
 */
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
    // Add timeouts from the history, because no message marks them.
    if (process === "nemesis" || type === "info" || !hasMessages) times.add(time);
  }
  return [...times].sort((a, b) => a - b);
}

/**
 * Returns a key for detecting repeated messages. Ignores client names, because clients get replaced during a
 * run.
 */
function identifyContent(run: Run, message: SendEvent): string {
  const ends = [senderOf(message), message.dest].map((name) => (isClient(name) ? "client" : name));
  return `${ends} ${typeOf(message)} ${run.deliveries.has(message.id)} ${fingerprintFields(message)}`;
}
