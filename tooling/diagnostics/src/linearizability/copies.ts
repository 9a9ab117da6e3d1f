/**
 * Why a node answered with an old value, told by who could know what: no message needs to be understood for that.
 *
 * A node that asks nobody can know of the newer value only if a message has reached it since.
 */

import { countBefore, formatValue, isSameDatum, perRun, type Run, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { type Deed, deedsIn, idsOf } from "./deeds.ts";
import { asksFor, mayTell } from "./refused.ts";

/** If nodes pass reads on at all, they do among so many operations. */
const ENOUGH = 200;

/** The nodes and services that a node heard back from while it was at work on an operation: only these can have told it anything for it. */
export function consultedFor(
  run: Run,
  { node, asked, done }: Pick<Deed, "node" | "asked" | "done">,
): readonly string[] {
  const journal = Journal.of(run);
  const first = new Map<string, TracePosition>();
  for (const message of journal.sentBetween(node, asked, done)) {
    const at = journal.arrivalPosition(message);
    if (!isClient(message.dest) && message.dest !== node && at < (first.get(message.dest) ?? done))
      first.set(message.dest, at);
  }
  if (first.size === 0) return [];
  const heard = journal.deliveriesTo(node);
  const back = heard
    .slice(countBefore(heard, ({ position: at }) => at, asked))
    .filter(({ position: at }) => at < done);
  return [...first].flatMap(([other, at]) =>
    back.some(({ message }) => message.src === other && journal.sendPosition(message) > at) ? other : [],
  );
}

/** @param newer a change that was over before, and of which the answer of `old` knows nothing */
export function whyOld(run: Run, old: Deed, newer: Deed): Cause | null {
  const { node, f } = old;
  if (f === "write" || old.handling === null || consultedFor(run, old).length > 0) return null;
  // What a service had is another matter (at-service.ts).
  if (listServiceCalls(run).length > 0) return null;
  const owners = twoOwners(run, old, newer);
  if (owners !== null) return owners;
  const news = node === newer.node ? null : newsOf(run, old, newer);
  if (node === newer.node || (news === null && f !== "read")) return null;
  // A node that passes other requests on to the reader's node should have passed on this change, too.
  const isProxy = passedOn(run).some(({ way, dest }) => dest === node && way === `${newer.node} ${old.key}`);
  if (isProxy && consultedFor(run, newer).length === 0)
    return cause(
      { kind: "answered-alone", text: newer.f, node: newer.node, ...idsOf(newer) },
      phrase("advice-forward-every-change", { node }),
    );
  const own: Claim = { kind: "answered-alone", text: f, node, ...idsOf(old) };
  const isLeader = passedOn(run).some((one) => one.f === "read");
  const advice = isLeader
    ? news === null || news.kind === "sent-nothing-since"
      ? phrase("advice-one-node-per-key")
      : phrase("advice-confirm-only-with-majority")
    : phrase("advice-same-node-or-majority");
  return { claims: news === null ? [own] : [own, news], advice };
}

/** How nodes passed on what clients first asked: to whom, and by whom for which key. */
const passedOn = perRun((run) =>
  deedsIn(run)
    .slice(0, ENOUGH)
    .flatMap(({ f, key, handling }) =>
      (handling?.forwards ?? []).map(({ request: { src, dest } }) => ({ f, dest, way: `${src} ${key}` })),
    ),
);

/**
 * Two nodes that each carried out changes of a key by themselves, though nodes ask the owner of a key. Who asks different nodes, but for one
 * key always the same, works out where it belongs; a leader that changes is another matter.
 */
function twoOwners(run: Run, old: Deed, newer: Deed): Cause | null {
  const count = (names: readonly string[]): number => new Set(names).size;
  const passed = passedOn(run);
  const isWorkedOut =
    count(passed.map(({ dest }) => dest)) > 1 &&
    count(passed.map(({ way, dest }) => `${way} ${dest}`)) === count(passed.map(({ way }) => way));
  if (!isWorkedOut || old.node === newer.node) return null;
  const isOwn = (deed: Deed) =>
    deed.f !== "read" &&
    deed.outcome === "ok" &&
    isSameDatum(deed.key, old.key) &&
    consultedFor(run, deed).length === 0;
  // What contradicts each other says most.
  const deeds = [newer, old, ...deedsIn(run)];
  const nodes = [old.node, newer.node].sort();
  const changes = nodes.flatMap((node) => deeds.find((deed) => deed.node === node && isOwn(deed)) ?? []);
  if (changes.length < 2) return null;
  return cause(
    { kind: "two-owners", nodes, key: formatValue(old.key), ...idsOf(...changes) },
    phrase("advice-same-owner-computed"),
  );
}

/** What became of the first message that could have told a node of a newer value; null if it may have known. */
function newsOf(run: Run, old: Deed, newer: Deed): Claim | null {
  const journal = Journal.of(run);
  const { node: to, asked, done } = old;
  const { node: from, key, written = null } = newer;
  const change = { key, wish: written };
  const sent = [...run.messages.values()].filter(
    (message) =>
      message.dest === to &&
      isBetweenNodes(message) &&
      journal.sendPosition(message) > newer.asked &&
      journal.sendPosition(message) < done &&
      asksFor(message, change),
  );
  const { messages } = idsOf(newer, old);
  if (sent.length === 0)
    return {
      kind: "sent-nothing-since",
      from,
      to,
      key: formatValue(key),
      content: formatValue(written),
      messages,
    };
  const arrived = (message: SendEvent) => journal.arrivalPosition(message);
  const inOrder = sent.toSorted((one, other) => arrived(one) - arrived(other));
  const tells = mayTell(run);
  // If all that may have told it came too late, it does not matter which of them did.
  const areLate = inOrder.every((message) => arrived(message) > asked);
  const first =
    inOrder.find((message) => tells(message, change)) ??
    (areLate ? inOrder.find(({ src }) => src === from) : undefined);
  if (first === undefined || arrived(first) < asked) return null;
  const isLost = !run.deliveries.has(first.id);
  // What was still under way when the run ended never reached it.
  if (isLost && !run.drops.has(first.id)) return null;
  const kind = isLost ? "lost-on-its-way-to-it" : "told-too-late-for-it";
  return { kind, from: first.src, to, name: typeOf(first), messages: [...messages, first.id] };
}
