/** Logs that contradict themselves: two messages at one offset, a message at two, or polls that show them in the wrong order. */

import { type LogCase, messagesOf } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { listHandlerCalls } from "../evidence/handler-activity.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { storedLater } from "./absent.ts";
import { whyAtService, whyTwice } from "./clash.ts";
import { offsetIn } from "./exchanges.ts";
import { advise, type Entry, type Logs, type Message, named, UNKNOWN } from "./logs.ts";
import { messageParam, shown } from "./shown.ts";

/** Two messages at one offset. */
export function clashStory(
  logs: Logs,
  { key, values, offsets: [offset = 0] = [], operations }: LogCase,
): FindingCase {
  const takers = operations
    .map((send, place): Entry => ({ key, value: values[place] ?? null, offset, send }))
    .sort((one, other) => one.send.time - other.send.time);
  const areSent = takers.every(({ send }) => send.f === "send");
  const why = areSent ? whyTwice(logs, takers) : UNKNOWN;
  const place =
    takers.find(({ send }) => send.f === "poll") ??
    takers.flatMap((one) => placesOf(logs, one)).find((shownAt) => shownAt.offset !== offset);
  const moved = place && movedStory(logs, place);
  const entries = areSent ? values.flatMap((value) => logs.entryOf({ key, value }) ?? []) : [];
  const areGiven = entries.every((one) => one.offset === offset);
  const nodes = areGiven ? entries.flatMap((one) => logs.handling(one.send, one)?.node ?? []) : [];
  return (
    moved ??
    logs.tell(
      {
        kind: "given-to-several",
        nodes: [...new Set(nodes)].sort(),
        ...{ key: shown(key), offset, count: values.length },
      },
      { key, value: takers[0]?.value ?? null },
      takers.map(({ send }) => send),
      why,
      { label: phrase("label-offset", { offset, key: shown(key) }) },
    )
  );
}

/** The polls that show a message, and where. */
function placesOf({ analysis }: Logs, { key, value }: Message): readonly Entry[] {
  return (analysis.readersOf.get(key)?.get(value) ?? []).flatMap(({ operation: send, polls }) =>
    (messagesOf(polls, key) ?? []).flatMap(({ offset, value: one }) =>
      one === value && offset !== null ? [{ key, value, offset, send }] : [],
    ),
  );
}

/** One message at two offsets. */
export function duplicateStory(
  logs: Logs,
  { key, values: [value = null], offsets: { length: times } = [], operations }: LogCase,
): FindingCase {
  const it = { key, value };
  const again = advise(phrase("advice-resent-and-appended-again"));
  const places = placesOf(logs, it);
  const given = logs.entryOf(it)?.offset;
  const [first] = places.some(({ offset }) => offset === given) ? [] : places;
  return (
    (first && movedStory(logs, first)) ??
    logs.tell({ kind: "in-the-log-again", ...named(it), times }, it, operations, again)
  );
}

/** A poll shows a message where its sender was not told that it is: then two messages are at one offset, or one at two. */
function movedStory(logs: Logs, place: Entry): FindingCase | undefined {
  const { offset, send: poll } = place;
  const entry = logs.entryOf(place);
  const sender = entry && logs.handling(entry.send, entry);
  const to = logs.handling(poll, place)?.node;
  if (!sender || to === undefined || entry.offset === offset) return undefined;
  // An owner may answer through another node.
  const other = logs.run.operationEvents.get(poll.index)?.node ?? to;
  const headline = { kind: "shown-elsewhere", ...named(entry), other, offset, than: entry.offset } as const;
  const brief = phrase("label-message-at-offset", { datum: headline.value, key: headline.key, offset });
  const tell = (why: Cause, ...others: Operation[]) =>
    logs.tell(headline, entry, [entry.send, ...others, poll], why, { label: brief });
  const twin = twinOf(logs, entry, sender.node);
  const twice = twin === undefined ? UNKNOWN : whyTwice(logs, [entry, twin]);
  if (twin !== undefined && twice !== UNKNOWN) return tell(twice, twin.send);
  const { offset: asked, shown: [first] = [] } = logs.answerOf(poll, entry.key) ?? {};
  const begun = { key: headline.key, offset: offsetIn(first), than: asked ?? 0 };
  if (begun.offset < begun.than)
    return tell(cause({ kind: "begins-elsewhere", ...begun }, phrase("advice-show-own-offset")));
  const stored = whyAtService(entry, listHandlerCalls(logs.run, sender));
  const advice =
    sender.node === to
      ? phrase("advice-store-at-returned-offset", { node: to })
      : phrase("advice-store-copies-at-own-offset", { node: to });
  return tell(stored === UNKNOWN ? (storedLater(logs, entry) ?? advise(advice)) : stored);
}

/** A message to which another node gave the same offset. */
function twinOf(logs: Logs, { key, value, offset }: Entry, node: string): Entry | undefined {
  for (const other of logs.analysis.writerOf.get(key)?.keys() ?? []) {
    const entry = other === value ? undefined : logs.entryOf({ key, value: other });
    const by = entry?.offset === offset ? logs.handling(entry.send, entry)?.node : undefined;
    if (by !== undefined && by !== node) return entry;
  }
  return undefined;
}

/** A client got a message after one that follows it in the log, or got it once more. */
export function backwardsStory(
  logs: Logs,
  { key, values: [before = null, value = null], size, operations }: LogCase,
): FindingCase {
  const [it, poll] = [{ key, value }, operations.at(-1)];
  const client = poll === undefined ? "a client" : logs.clientOf(poll);
  const got = { ...named(it), client, other: shown(before) };
  const headline = { kind: size === 0 ? "got-twice" : "got-after", ...got } as const;
  const why = operations.length === 1 && poll !== undefined ? whyOutOfOrder(logs, it, poll) : UNKNOWN;
  const brief = phrase("label-message", { datum: messageParam(value), key: shown(key) });
  return logs.tell(headline, { key, value: null }, operations, why, { label: brief });
}

/** One answer that shows a message before an earlier one. */
function whyOutOfOrder(logs: Logs, it: Message, poll: Operation): Cause {
  const node = logs.run.operationEvents.get(poll.index)?.node;
  const polled = messagesOf(logs.analysis.logOperationAt.get(poll.index)?.polls ?? [], it.key) ?? [];
  const offsets = polled.map(({ offset }) => Number(offset));
  const place = offsets.findIndex((offset, at) => offset > (offsets[at + 1] ?? offset));
  const [offset, than] = offsets.slice(place, place + 2);
  if (node === undefined || place < 0 || offset === undefined || than === undefined) return UNKNOWN;
  const isText = offsets.every((one, turn) => turn === 0 || String(offsets[turn - 1]) <= String(one));
  return cause(
    { kind: isText ? "sorted-as-text" : "in-the-wrong-order", node, offset, than },
    isText ? phrase("advice-sort-offsets-as-numbers") : phrase("advice-show-in-offset-order"),
  );
}
