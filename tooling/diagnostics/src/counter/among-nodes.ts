/** Why a counter that nodes keep among themselves, without a service, is wrong at one of them. */
import { type ExactJson, type Operation, printExactJson } from "@gossip-glomers/history";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { findHandling } from "../evidence/handling.ts";
import { isBetweenNodes } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { Part } from "./claims.ts";
import { countingsIn } from "./counting.ts";
import { type Add, idOf, madeBy, type Sums, sumOf } from "./heard.ts";
import { ENOUGH, tookTotal } from "./merged.ts";
import { whyMiscounted } from "./miscounted.ts";
import { keptAnother, lostOwn, tookOlder } from "./own-sums.ts";

export function whyAmongNodes(sums: Sums): (read: Operation, node: string, answer: number) => Cause {
  const nodes = [...sums.items.keys()];
  const finals = new Map(
    nodes.flatMap((node) => {
      const answer = sums.items.get(node)?.findLast(({ isFinal }) => isFinal === true);
      return answer === undefined ? [] : [[node, answer.number]];
    }),
  );
  const ofAll = countingsIn(sums, [...finals.keys()]);
  return (read, node, answer) => {
    // Where a leader counts for all, its mistake is theirs.
    const counter = findHandling(sums.run, read)?.node ?? node;
    const alike = [counter, ...nodes.filter((one) => one !== counter && finals.get(one) === answer)];
    const isTooHigh = answer > madeBy(sums.adds) && sums.sent.some(({ number }) => number < 0);
    const guess = new Set(finals.values()).size === 1 && isTooHigh ? MAXIMUM : undefined;
    return (
      (nodes.length > 1
        ? explainIsolatedNodes(sums.run, node, phrase("advice-every-node-hears-every-add"))
        : undefined) ??
      whyKilled(sums, alike) ??
      sameRows(sums) ??
      lostOwn(sums, answer) ??
      keptAnother(sums, counter) ??
      alike.flatMap((one) => tookTotal(sums, one) ?? [])[0] ??
      tookOlder(sums) ??
      alike.flatMap((one) =>
        (ofAll.length > 0 ? ofAll : countingsIn(sums, [one])).flatMap(
          (counting) => whyMiscounted(sums, counting, one) ?? [],
        ),
      )[0] ??
      sumOfSome(sums, counter, answer) ??
      neverReached(sums, counter) ??
      listsOtherAdds(sums, counter, answer) ??
      beyondAll(sums, answer) ??
      toldRightly(sums, counter) ?? { claims: [], advice: guess }
    );
  };
}

/** Answers that are the sum of some adds, as are most of those before. */
export function sumOfSome({ adds, items }: Sums, node: string, answer: number): Cause | undefined {
  const names = [...items.keys()];
  const deltaAt = (nodes: readonly string[], add: Add) => (nodes.includes(add.node) ? add.delta : 0);
  const some = (...nodes: string[]) => ["some", nodes, (add: Add) => deltaAt(nodes, add)] as const;
  const allBut = (one: string) => ["others", [one], (add: Add) => add.delta - deltaAt([one], add)] as const;
  const parts: readonly (readonly [Part, readonly string[], (add: Add) => number])[] = [
    ["above 0", [], ({ delta }) => Math.max(delta, 0)],
    ["own below 0", [node], (add) => (add.node === node ? add.delta : Math.max(add.delta, 0))],
    some(node),
    ...names.map(allBut),
    ...names.flatMap((one, place) => names.slice(place + 1).map((other) => some(one, other))),
  ];
  const answers = (items.get(node) ?? []).filter(({ kind }) => kind === "answer");
  const finals = [...items.values()].flat().filter(({ isFinal }) => isFinal);
  const withOwn = (at: string) => madeBy(adds.filter((add) => add.delta > 0 || add.node === at));
  const found = parts.find(([part, , shareOf]) => {
    if (sumOf(adds.map(shareOf)) !== answer) return false;
    // Nodes may hear late of adds, so that only the last answers are whole sums.
    if (part === "above 0" && finals.every(({ number }) => number === answer)) return true;
    if (part === "own below 0") return finals.every(({ about, number }) => number === withOwn(about));
    // An early answer may be right, and so tells nothing.
    const telling = answers.flatMap(({ number, at }) => {
      const before = adds.filter((add) => add.at < at);
      const sum = sumOf(before.map(shareOf));
      return sum === madeBy(before) ? [] : [sum === number];
    });
    return telling.length >= ENOUGH && telling.filter(Boolean).length > telling.length / 2;
  });
  if (found === undefined || answer === madeBy(adds)) return undefined;
  const [part, nodes] = found;
  return cause({ kind: "is-the-sum-of", part, nodes, number: answer }, QUESTIONS[part]);
}

const SHARED = phrase("advice-rows-share-one-object");
const UNSIGNED = phrase("advice-bytes-decoded-wrongly");
const RECEIVER = phrase("advice-check-merge-and-read");
const SAME_ID = phrase("advice-adds-share-an-id");
const MAXIMUM = phrase("advice-decrements-merged-by-maximum");
const QUESTIONS: { readonly [part in Part]?: Phrase } = {
  some: phrase("advice-pass-on-others-sums"),
  "above 0": MAXIMUM,
  "own below 0": MAXIMUM,
};

const objectsIn = (part?: ExactJson): ExactJson[] =>
  Object.values(part ?? {}).filter((one) => typeof one === "object");

/** Tables in which all nodes have the same row, as they do if the rows are one object. */
function sameRows({ run }: Sums): Cause | undefined {
  const tables = [...run.messages.values()].filter(isBetweenNodes).flatMap((message) => {
    const [table, ...others] = objectsIn(message.body);
    const rows = objectsIn(others.length > 0 ? message.body : table);
    return rows.length < 2 ? [] : { message, rows: new Set(rows.map((row) => printExactJson(row))) };
  });
  const first = tables.find(({ rows }) => /[:[,]-?[1-9]/.test([...rows].join()));
  if (first === undefined || tables.length < ENOUGH || tables.some(({ rows }) => rows.size > 1))
    return undefined;
  return cause({ kind: "same-rows", count: tables.length, messages: [first.message.id] }, SHARED);
}

/** A node that sends the list of all adds that it counts, and has too few or too many in it. */
function listsOtherAdds({ adds, items }: Sums, node: string, sum: number): Cause | undefined {
  const message = items.get(node)?.findLast(({ kind }) => kind === "sent")?.message;
  const all = items.get(node)?.filter((one) => one.kind === "sent" && one.message === message) ?? [];
  const lists = [...new Set(all.flatMap(({ field, part }) => [field, part]))].map((place) =>
    all.filter(({ field, part }) => field === place || part === place).map(({ number }) => number),
  );
  const count = lists.find((list) => list.length > 2 * items.size && sumOf(list) === sum)?.length;
  const [least, size] = [adds.filter(({ delta }) => delta !== 0).length, adds.length];
  if (message === undefined || count === undefined || (count >= least && count <= size)) return undefined;
  const claim = { kind: "lists-other-adds", node, count, sum, size, messages: [message.id] } as const;
  return cause(claim, count < least ? SAME_ID : phrase("advice-resent-add-gets-new-id"));
}

/** An add after which nothing came from its node to this one, directly or by others. */
function neverReached({ run, journal, adds, items }: Sums, to: string): Cause | undefined {
  const reply = items.get(to)?.findLast(({ kind }) => kind === "answer")?.message;
  const until = reply === undefined ? 0 : journal.sendPosition(reply);
  const messages = [...run.messages.values()]
    .filter((message) => isBetweenNodes(message) && journal.arrivalPosition(message) < until)
    .sort((one, other) => journal.arrivalPosition(one) - journal.arrivalPosition(other));
  for (const from of items.keys()) {
    const add = adds.findLast(({ node, delta }) => node === from && delta !== 0);
    if (add === undefined) continue;
    const reached = new Map([[from, add.at]]);
    for (const message of messages)
      if (journal.sendPosition(message) > (reached.get(message.src) ?? until) && !reached.has(message.dest))
        reached.set(message.dest, journal.arrivalPosition(message));
    if (!reached.has(to))
      return cause(
        { kind: "nothing-came-since", from, to, number: add.delta, messages: [add.request.id] },
        phrase("advice-tell-all-of-each-add"),
      );
  }
  return undefined;
}

export function whyKilled({ run, journal, adds }: Sums, nodes: readonly string[]): Cause | undefined {
  for (const { role, node = "", at } of allFaultSteps(run)) {
    if (role !== "killed" || !nodes.includes(node)) continue;
    const until = journal.positionAt(at);
    const own = adds.filter((add) => add.node === node && add.at < until);
    if (own.some(({ delta }) => delta !== 0))
      return cause({ kind: "killed-with-adds", node, at, sum: madeBy(own) }, phrase("advice-persist-sums"));
  }
  return undefined;
}

/** The first answer that no part of the adds so far can make. */
function beyondAll({ adds, items, journal }: Sums, last: number): Cause | undefined {
  const answers = [...items.values()].flat().filter(({ kind }) => kind === "answer");
  for (const { number, about, message, at: asked } of answers.sort((one, other) => one.at - other.at)) {
    const until = message === undefined ? 0 : journal.sendPosition(message);
    const before = adds.filter(({ at }) => at < until).map(({ delta }) => delta);
    const sum = sumOf(before.map((delta) => (number > 0 ? Math.max(delta, 0) : Math.min(delta, 0))));
    if (message === undefined || Math.abs(number) <= Math.abs(sum)) continue;
    const told = items.get(about)?.findLast(({ kind, at }) => kind === "told" && at < asked);
    // What it sends next shows its state.
    const next = items.get(about)?.find(({ kind, at }) => kind === "sent" && at > asked);
    const messages = [...[next ?? [], told ?? []].flat().map(idOf), message.id];
    const beyond = { kind: "beyond-all-adds", node: about, number, sum, adds: before, messages } as const;
    const isOfBytes = Math.abs(number) >= 2 ** 24 || (last - madeBy(adds)) % 256 === 0;
    return cause(beyond, isOfBytes ? UNSIGNED : undefined);
  }
  return undefined;
}

/** If the last thing that each other node said of itself is right, the mistake is the receiver's. */
function toldRightly({ adds, items }: Sums, to: string): Cause | undefined {
  const nodes = [...items.keys()].filter((node) => node !== to);
  const told = nodes.map((node) => {
    const all = items.get(to)?.filter(({ about, message }) => about === node && message?.src === node) ?? [];
    const last = all.filter((one) => one.kind === "told" && one.at === all.at(-1)?.at);
    const own = adds.filter((add) => add.node === node);
    const [sum, up] = [madeBy(own), madeBy(own.filter(({ delta }) => delta > 0))];
    const isThere = (part: number) => part !== 0 && last.some(({ number }) => number === part);
    return { sums: [[up, up - sum], [sum]].find((parts) => parts.every(isThere)) ?? [], last };
  });
  if (nodes.length === 0 || told.some(({ sums }) => sums.length === 0)) return undefined;
  const [sums, messages] = [told.map((one) => one.sums), told.map(({ last }) => last[0]?.message?.id ?? 0)];
  return cause({ kind: "told-rightly", to, nodes, sums, messages }, RECEIVER);
}
