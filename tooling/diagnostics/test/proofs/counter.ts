/** Checks of what is claimed of counters. */
import type { COUNTER_CLAIMS } from "../../src/counter/claims.ts";
import type { ProofsOf } from "./proof.ts";
import {
  type Body,
  cachePerTrace,
  containsNumber,
  isClient,
  isNode,
  lastRead,
  listCompletions,
  type RawMessage,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";

const END = Number.POSITIVE_INFINITY;

/** The adds that reached a node, or all nodes, and were not refused. */
const addsAt = (raw: RawTrace, node?: string): readonly RawMessage[] => {
  const failed = raw.events.flatMap((event) =>
    event.kind === "op" && event.op.type === "fail" ? event.request : [],
  );
  return raw.messages
    .filter(
      ({ id, src, dest, arrived, body }) =>
        isClient(src) &&
        body.type === "add" &&
        dest === (node ?? dest) &&
        arrived < END &&
        !failed.includes(id),
    )
    .sort((one, other) => one.arrived - other.arrived);
};
const total = (adds: readonly RawMessage[]): number => sum(adds.map(({ body }) => body.delta));

/** The last answer of a node, and where in the trace its request arrived. */
function lastAnswer(raw: RawTrace, node: string) {
  const event = raw.events.findLast(
    (one) => one.kind === "op" && one.op.f === "read" && one.op.type === "ok" && one.node === node,
  );
  if (event?.kind !== "op") return undefined;
  const request = raw.messages.find(({ id }) => id === event.request);
  return { value: Number(event.op.value), asked: request?.arrived ?? 0, time: event.at };
}
const deltas = (raw: RawTrace, node?: string, until = END): readonly number[] =>
  addsAt(raw, node).flatMap(({ arrived, body }) => (arrived < until ? body.delta : []));
const between = (raw: RawTrace, from: string, to: string) =>
  raw.messages.filter(({ src, dest }) => src === from && dest === to);
const succeeded = cachePerTrace(
  ({ events }) =>
    new Set(events.map((event) => event.kind === "op" && event.op.type === "ok" && event.request)),
);
const isOk = (raw: RawTrace, { id }: RawMessage): boolean => succeeded(raw).has(id);
const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

const target = ({ body }: RawMessage): Body => (body.type === "cas" ? body.to : body.value);
/** What a service had under a key at a place in the trace: the change that it did last. */
const storedAt = (raw: RawTrace, service: string, key: unknown, until: number): RawMessage | undefined =>
  raw.messages
    .filter(
      (one) =>
        one.dest === service &&
        /^(write|cas)$/.test(one.body.type) &&
        toJson(one.body.key) === toJson(key) &&
        one.arrived < until &&
        /_ok$/.test(raw.replyTo(one)?.body.type),
    )
    .sort((one, other) => one.arrived - other.arrived)
    .at(-1);
const isRefused = (raw: RawTrace, request: RawMessage): boolean =>
  raw.replyTo(request)?.body.type === "error";

/** What a node added to a service by its changes until then; of a write it is the difference to what was there. */
const storedBy = (
  raw: RawTrace,
  { node, service }: { readonly node: string; readonly service: string },
  until: number,
) =>
  sum(
    between(raw, node, service)
      .filter((one) => /^(cas|write)$/.test(one.body.type) && !isRefused(raw, one) && one.sent <= until)
      .filter(({ arrived }) => arrived < END)
      .map((one) => {
        const before = storedAt(raw, service, one.body.key, one.arrived);
        const found = one.body.type === "cas" ? one.body.from : before === undefined ? 0 : target(before);
        return target(one) - (found ?? 0);
      }),
  );

/** Whether a name and what stands there are in a message; in a list, numbers have no name. */
const hasMark = ({ body }: Pick<RawMessage, "body">, name: string, mark: string): boolean => {
  const place = /^\d+$|^#$/.test(name) ? "" : `"${name}":`;
  const said = toJson(body)
    .replace(/"(-?\d+):(-?\d+)"/g, "[$1,$2]")
    .replace(/[,}\]]/g, " $&");
  return [mark, JSON.stringify(mark)].some((one) =>
    said.includes(`${place}${one.replace(/[,}\]]/g, " $&")} `),
  );
};

export const COUNTER_PROOFS: ProofsOf<typeof COUNTER_CLAIMS> = {
  "wrong-total": ({ nodes, reads, total: answer, least, most }, raw) => {
    const open = addsAt(raw).filter((add) => !isOk(raw, add));
    const sure = total(addsAt(raw)) - total(open);
    // To a client, also an add that never arrived may have counted.
    const isSure = !raw.events.some(
      (event) => event.kind === "op" && event.op.f === "add" && event.op.type === "info",
    );
    const isAnswer = (node: string) =>
      raw.events.some(
        (event) =>
          event.kind === "op" &&
          event.node === node &&
          event.op.f === "read" &&
          String(event.op.value) === answer,
      );
    const answers = listCompletions(raw).filter(({ op }) => op.f === "read" && String(op.value) === answer);
    return (
      reads >= nodes.length &&
      reads <= answers.length &&
      nodes.every(isAnswer) &&
      least <= sure + sum(open.map(({ body }) => Math.min(0, body.delta))) &&
      most >= sure + sum(open.map(({ body }) => Math.max(0, body.delta))) &&
      (!isSure || (least === sure && most === sure))
    );
  },

  "beyond-all-adds": (claim, raw) => {
    const reply = raw.message(claim, -1);
    const before = addsAt(raw).filter(({ arrived }) => arrived < reply.sent);
    const made = before.map(({ body }) => body.delta).filter((delta) => delta > 0 === claim.number > 0);
    return (
      ((reply.src === claim.node && reply.body.value === claim.number) || reply.dest === claim.node) &&
      sum(made) === claim.sum &&
      Math.abs(claim.number) > Math.abs(claim.sum) &&
      claim.adds.join() === before.map(({ body }) => body.delta).join()
    );
  },

  "killed-with-adds": ({ node, at, sum: made }, raw) =>
    raw.events.some((event) => event.at === at) &&
    sum(addsAt(raw, node).flatMap(({ arrived, body }) => (raw.timeAt(arrived) < at ? body.delta : []))) ===
      made,

  "is-the-sum-of": ({ nodes, number, part }, raw) => {
    const some = sum(nodes.flatMap((node) => deltas(raw, node)));
    const made = {
      "above 0": sum(deltas(raw).filter((delta) => delta > 0)),
      "own below 0": sum(
        addsAt(raw).flatMap(({ dest, body }) => (body.delta > 0 || nodes.includes(dest) ? body.delta : [])),
      ),
      some,
      others: sum(deltas(raw)) - some,
    }[part];
    const isShown = raw.events.some(
      (event) => event.kind === "op" && event.op.final === true && Number(event.op.value) === number,
    );
    return isShown && made === number && nodes.every((node) => raw.nodes.includes(node));
  },
  "counted-again": (claim, raw) => {
    const { from, to, number, name, text: mark } = claim;
    const [one, again] = [raw.message(claim, 0), raw.message(claim, 1)];
    const end = Math.max(...raw.reads.flatMap(({ node, asked }) => (node === to ? asked : [])));
    const isSame = ({ src, dest, body }: RawMessage) =>
      src === from && dest === to && containsNumber(body, number) && hasMark({ body }, name, mark);
    const heard = raw.messages
      .filter(isSame)
      .flatMap(({ arrivals }) => arrivals.filter((place) => place < end));
    return isSame(one) && isSame(again) && one !== again && heard.length > 1;
  },
  "taken-for-the-same": (claim, raw) => {
    const { node, earlier, number, name, text: mark, before } = claim;
    // What was told before and is sent again should not count.
    const last = raw.message(claim, 1);
    const isRepeated = between(raw, last.src, node).some(
      // The mark or a counter may be the same number, so it must stand in the same field.
      (one) =>
        one.arrived < last.arrived &&
        Object.entries(last.body).some(
          ([field, part]) =>
            field !== name && containsNumber(part, number) && containsNumber(one.body[field], number),
        ) &&
        hasMark(one, name, mark),
    );
    if (isRepeated) return false;
    const shown: readonly (readonly [number, string])[] = [
      [earlier, before],
      [number, mark],
    ];
    return shown.every(([delta, own], place) => {
      const message = raw.message(claim, place);
      return (
        message.dest === node &&
        containsNumber(message.body, delta) &&
        (hasMark(message, name, own) || (place === 0 && hasMark(message, "msg_id", own)))
      );
    });
  },
  "sums-added": (claim, raw) =>
    raw.message(claim, 0).sent < raw.message(claim, 1).sent &&
    [claim.earlier, claim.number].every((number, place) => {
      const { src, dest, sent, body } = raw.message(claim, place);
      const made = sum(addsAt(raw, claim.from).flatMap((add) => (add.arrived < sent ? add.body.delta : [])));
      return src === claim.from && dest === claim.to && made === number && containsNumber(body, number);
    }),
  "nothing-came-since": (claim, raw) => {
    const add = raw.message(claim, 0);
    const reached = new Map([[claim.from, add.arrived]]);
    // As often as a message can be passed on.
    for (const _ of raw.nodes)
      for (const { src, dest, sent, arrived } of raw.messages.filter(
        (one) => isNode(one.src) && isNode(one.dest),
      ))
        if (sent > (reached.get(src) ?? END)) reached.set(dest, Math.min(arrived, reached.get(dest) ?? END));
    return (
      raw.nodes.includes(claim.to) &&
      add.dest === claim.from &&
      add.body.delta === claim.number &&
      (reached.get(claim.to) ?? END) > (lastRead(raw, claim.to)?.answered ?? 0)
    );
  },
  "last-stored": ({ node, service, number, sum: total }, raw) => {
    const done = between(raw, node, service).filter((one) =>
      /^(write|cas)_ok$/.test(String(raw.replyTo(one)?.body.type)),
    );
    const stored = done
      .toSorted((one, other) => one.arrived - other.arrived)
      .map(({ body }) => body.to ?? body.value);
    return stored.findLast(Number.isInteger) === number && sum(deltas(raw, node)) === total;
  },
  "refused-the-rest": (claim, raw) => {
    const refused = between(raw, claim.node, claim.service).filter(
      (one) => one.body.type === "cas" && isRefused(raw, one),
    );
    return (
      refused.length === claim.count &&
      sum(refused.map(({ body }) => body.to - (body.from ?? 0))) === claim.number &&
      sum(deltas(raw, claim.node)) - storedBy(raw, claim, END) === claim.number
    );
  },
  "told-rightly": (claim, raw) =>
    claim.nodes.length === claim.sums.length &&
    claim.nodes.every((node, place) => {
      const { src, dest, arrived, body } = raw.message(claim, place);
      const [up = 0, down = 0] = claim.sums[place] ?? [];
      const isRight =
        up - down === sum(deltas(raw, node)) &&
        containsNumber(body, up) &&
        (down === 0 || containsNumber(body, down));
      const isInTime = arrived < (lastAnswer(raw, claim.to)?.asked ?? 0);
      return src === node && dest === claim.to && isInTime && isRight;
    }),
  "same-rows": ({ count }, raw) => {
    const tables = raw.messages
      .filter(({ src, dest }) => isNode(src) && isNode(dest))
      .map(({ body }) => Object.values(body).filter((part) => typeof part === "object"))
      .map((parts) => (parts.length > 1 ? parts : Object.values(parts[0] ?? {})))
      .filter((rows) => rows.length > 1 && rows.every((row) => typeof row === "object"));
    return (
      tables.length === count &&
      tables.every((rows) => new Set(rows.map((row) => JSON.stringify(row))).size === 1)
    );
  },
  "told-too-often": (claim, raw) => {
    const { type } = raw.message(claim, 0).body;
    const given = raw.nodes
      .flatMap((node) => (node === claim.to ? [] : deltas(raw, node)))
      .filter((one) => one === claim.number);
    const told = raw.messages.filter(
      ({ src, dest, arrived, body }) =>
        isNode(src) &&
        dest === claim.to &&
        arrived < END &&
        body.type === type &&
        containsNumber({ ...body, msg_id: null }, claim.number),
    );
    return given.length === claim.size && told.length >= claim.count && claim.count > claim.size;
  },
  "number-lost": (claim, raw) => {
    const message = raw.message(claim, 0);
    const drop = raw.events.find((event) => event.kind === "drop" && event.id === message.id);
    return (
      between(raw, claim.from, claim.to).includes(message) &&
      containsNumber(message.body, claim.number) &&
      message.arrived === END &&
      (drop?.kind === "drop" ? drop.reason : null) === claim.reason
    );
  },
  "kept-the-wrong-sum": (claim, raw) => {
    const { from, to, other, earlier, number, name, text: mark, before } = claim;
    const told = raw.message(claim, -1);
    // What it never took over is 0.
    const kept = claim.messages?.length === 1 ? undefined : raw.message(claim, 0);
    const isKept =
      kept !== undefined &&
      kept.dest === to &&
      kept.arrived < END &&
      containsNumber(kept.body, earlier) &&
      (name === "" || (hasMark(told, name, mark) && hasMark(kept, name, before)));
    if (name === "" ? mark !== "" || before !== "" : !hasMark(told, name, mark)) return false;
    return (
      [told.src, told.dest].join() === [from, to].join() &&
      told.arrived < (lastAnswer(raw, to)?.asked ?? 0) &&
      containsNumber(told.body, number) &&
      (isKept || (kept === undefined && earlier === 0)) &&
      earlier !== number &&
      sum(deltas(raw, other)) === number
    );
  },
  "took-the-total": (claim, raw) => {
    const { from, to, earlier, number } = claim;
    const told = raw.message(claim, 0);
    const add = addsAt(raw, to).findLast(({ arrived, body }) => arrived < told.arrived && body.delta !== 0);
    const isTold = raw.messages.some(
      ({ src, dest, sent, arrived }) =>
        src === to && isNode(dest) && sent > (add?.arrived ?? 0) && arrived < told.sent,
    );
    return (
      [told.src, told.dest].join() === [from, to].join() &&
      containsNumber(told.body, number) &&
      earlier !== number &&
      // The trace does not show a node's state, so this is only a bound.
      Math.abs(earlier) <= sum(deltas(raw).map(Math.abs)) &&
      add !== undefined &&
      !isTold
    );
  },
  "took-back": (claim, raw) => {
    const [told, again] = [raw.message(claim, 0), raw.message(claim, -1)];
    const until = (place: number) => deltas(raw, claim.to, place);
    const made = until(told.arrived).map((_, place, all) => sum(all.slice(0, place)));
    const since = sum(until(again.sent)) - claim.sum;
    return (
      [told.src, told.dest, again.src].join() === [claim.from, claim.to, claim.to].join() &&
      told.arrived < again.sent &&
      containsNumber(told.body, claim.earlier) &&
      containsNumber(again.body, claim.number) &&
      claim.earlier !== claim.sum &&
      // It is old if its own adds had once made that.
      made.includes(claim.earlier) &&
      told.arrivals.some((arrived) => sum(until(arrived)) === claim.sum) &&
      claim.earlier + since === claim.number
    );
  },
  "lists-other-adds": (claim, raw) => {
    const { src, body } = raw.message(claim, 0);
    const fieldsOf = (rows: readonly Body[]) =>
      Object.keys(rows[0] ?? {}).map((name) => rows.map((row) => row?.[name]));
    const listsIn = (part: Body): readonly Body[][] =>
      typeof part !== "object" || part === null
        ? []
        : [Object.values(part), ...fieldsOf(Object.values(part)), ...Object.values(part).flatMap(listsIn)];
    const isSo = listsIn(body).some((list) => list.length === claim.count && sum(list) === claim.sum);
    return src === claim.node && isSo && addsAt(raw).length === claim.size;
  },
  "took-an-older-entry": (claim, raw) => {
    const { from, to } = claim;
    const [first, old, again] = [0, 1, 2].map((place) => raw.message(claim, place));
    const isSo = (one: RawMessage | undefined, src: string, entry: string) =>
      one?.src === src && containsNumber(one.body, JSON.parse(entry));
    return (
      isSo(first, to, claim.before) &&
      isSo(old, from, claim.text) &&
      isSo(again, to, claim.text) &&
      old?.dest === to &&
      (first?.sent ?? END) < old.arrived &&
      // Nobody had told it that before, since its last add.
      !raw.messages.some(
        ({ src, dest, arrived, body }) =>
          isNode(src) &&
          dest === to &&
          arrived < old.arrived &&
          !addsAt(raw, to).some((add) => add.arrived > arrived && add.arrived < old.arrived) &&
          arrived > (first?.sent ?? END) &&
          containsNumber(body, JSON.parse(claim.text)),
      ) &&
      old.arrived < (again?.sent ?? 0) &&
      !addsAt(raw, to).some(({ arrived }) => arrived > old.arrived && arrived < (again?.sent ?? 0))
    );
  },
  "told-a-wrong-sum": (claim, raw) => {
    const message = raw.message(claim, 0);
    const own = addsAt(raw, claim.from).filter(({ arrived }) => arrived < message.sent);
    return (
      [message.src, message.dest].join() === [claim.from, claim.to].join() &&
      containsNumber(message.body, claim.number) &&
      total(own) === claim.sum &&
      claim.number !== claim.sum
    );
  },
  "stored-more": (claim, raw) => {
    const message = raw.message(claim, -1);
    const stored = raw.replyTo(message)?.sent ?? END;
    const given = addsAt(raw, claim.node).filter(({ arrived }) => arrived < stored);
    return (
      claim.number > claim.sum &&
      raw.timeAt(stored) === claim.at &&
      total(given) === claim.sum &&
      storedBy(raw, claim, message.sent) === claim.number
    );
  },
  "forgot-meanwhile": (claim, raw) => {
    const [change, next] = [raw.message(claim, 0), raw.message(claim, 3)];
    const stored = raw.replyTo(change)?.arrived ?? 0;
    const within = (from: number, to: number) =>
      total(addsAt(raw, claim.node).filter(({ arrived }) => arrived > from && arrived < to));
    return (
      [change, next].every(({ src, dest }) => src === claim.node && dest === claim.service) &&
      target(change) === claim.earlier &&
      // It is the next one that was done.
      !between(raw, claim.node, claim.service).some(
        (one) =>
          one.body.type !== "read" && one.sent > change.sent && one.sent < next.sent && !isRefused(raw, one),
      ) &&
      within(change.sent, stored) === claim.number &&
      within(stored, next.sent) === claim.sum &&
      storedBy(raw, claim, next.sent) - storedBy(raw, claim, change.sent) === claim.sum
    );
  },
  "stored-otherwise": (claim, raw) => {
    const [add, change] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      [add.dest, change.src, change.dest].join() === [claim.node, claim.node, claim.service].join() &&
      add.body.delta === claim.number &&
      (change.body.from ?? 0) === claim.earlier &&
      change.body.to === claim.sum &&
      claim.sum - claim.earlier !== claim.number &&
      !isRefused(raw, change) &&
      change.sent > add.arrived &&
      change.sent < (raw.replyTo(add)?.sent ?? 0)
    );
  },
};
