/** Messages that a poll should have shown, whichever of Maelstrom's names they come under. Read absent.ts for why one was missing. */

import { type CasesByType, exchangeOf, getOrAdd, messagesOf, type Unseen } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import type { FindingCase } from "../finding/build-findings.ts";
import { whyAbsent } from "./absent.ts";
import { exchangesIn, offsetIn } from "./exchanges.ts";
import { type Entry, type Logs, named } from "./logs.ts";

export interface Missed extends Entry {
  /** What Maelstrom calls it. */
  readonly kind: string;
  /** The poll that should have shown it, as far as the history tells. */
  readonly poll: Operation | undefined;
}

/** Each once. A client that was shown what follows tells more than one that waits in vain, so those come first. */
export function missedMessages(logs: Logs, kinds: CasesByType, unseen: Unseen | null): readonly Missed[] {
  const found = new Map<string, Missed>();
  const note = (kind: string, key: Entry["key"], value: Entry["value"] = null, poll?: Operation): void => {
    const entry = logs.entryOf({ key, value });
    if (entry !== undefined) getOrAdd(found, `${key} ${value}`, () => ({ ...entry, kind, poll }));
  };
  for (const kind of ["int-poll-skip", "poll-skip", "lost-write"])
    for (const { key, values, operations } of kinds.get(kind) ?? [])
      note(kind, key, values[0], kind === "lost-write" ? undefined : operations.at(-1));
  for (const [key, messages] of unseen?.messages ?? [])
    for (const value of messages) note("unseen", key, value);
  const timeOf = ({ poll }: Missed) => poll?.time ?? Number.MAX_VALUE;
  return [...found.values()].sort((a, b) => timeOf(a) - timeOf(b) || a.send.time - b.send.time);
}

/** Acknowledged messages at the very offset that a poll asked for and left out. Maelstrom does not look at what a poll asked for. */
export function skippedFirsts(logs: Logs): readonly Missed[] {
  const skips = [...exchangesIn(logs.run).values()]
    .flat()
    .filter(({ offset, shown }) => offsetIn(shown[0]) > (offset ?? 0));
  return skips.flatMap(({ key, offset, request }) => {
    const [value = null] =
      logs.analysis.orders.get(key)?.log.find((one) => one.offset === offset)?.values ?? [];
    const entry = logs.entryOf({ key, value });
    return entry && entry.send.time < request.at ? { ...entry, kind: "", poll: undefined } : [];
  });
}

/**
 * The first poll that went past a message, since its client never asks for that offset again; or else the last that asked for it in vain.
 * `than` is the next offset that it showed.
 */
function pollWithout(
  { analysis, run, answerOf }: Logs,
  { key, value, offset, send }: Entry,
): { readonly poll: Operation; readonly than?: number } | undefined {
  let inVain: Operation | undefined;
  for (const { operation: poll, polls } of analysis.completed) {
    const [messages, answer] = [messagesOf(polls, key) ?? [], answerOf(poll, key)];
    if (answer === undefined || (answer.offset ?? 0) > offset || messages.some((one) => one.value === value))
      continue;
    const after = messages.flatMap((one) => ((one.offset ?? -1) > offset ? (one.offset ?? []) : []));
    if (after.length > 0) return { poll, than: Math.min(...after) };
    const asked = exchangeOf(run, poll.index).request?.at ?? -1;
    if (asked >= send.time) inVain = poll;
  }
  return inVain && { poll: inVain };
}

/** So many polls without an answer that a client could use are named: why that is so explains what nobody was shown. */
const MOST_FAILED = 4;

export function missedStory(logs: Logs, missed: Missed): FindingCase {
  const { key, value, send } = missed;
  const { history } = logs.run;
  const it = named(missed);
  const { poll = missed.poll, than } = pollWithout(logs, missed) ?? {};
  if (poll === undefined) {
    const failed = history.filter(({ type, f }) => type === "info" && f === "poll").slice(0, MOST_FAILED);
    // Where no poll passed over it, only the end of the run shows that nobody got it.
    const at = history.at(-1)?.time ?? send.time;
    return logs.tell({ kind: "never-polled", ...it }, missed, [send, ...failed], undefined, { at });
  }
  const isSeen = logs.analysis.acknowledgedReads.get(key)?.has(value) === true;
  const headline = isSeen
    ? ({ kind: "poll-skipped", ...it, client: logs.clientOf(poll) } as const)
    : ({ kind: "never-polled", ...it } as const);
  return logs.tell(headline, missed, [send, poll], whyAbsent(logs, missed, poll, than), { at: send.time });
}
