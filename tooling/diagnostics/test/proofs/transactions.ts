/** Checks of what is claimed of transactions. A raw trace has pairs of keys and values here; see transaction-messages.ts. */
import type { TRANSACTION_CLAIMS } from "../../src/transactions/claims.ts";
import type { ProofsOf } from "./proof.ts";
import {
  carriersTo,
  containsNumber,
  isClient,
  isNode,
  type RawMessage,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";
import { pair } from "./transaction-messages.ts";
import { type RawTxn, textOf, txnsIn } from "./txns.ts";

const END = Number.POSITIVE_INFINITY;

/** Whether some transaction at a node does something. */
const some = (raw: RawTrace, node: string, isMeant: (txn: RawTxn) => boolean): boolean =>
  txnsIn(raw).some((txn) => txn.nodes.includes(node) && isMeant(txn));
/** Whether something is so of a transaction of each of two clients. */
const between = (
  raw: RawTrace,
  client: string,
  other: string,
  areMeant: (one: RawTxn, two: RawTxn) => boolean,
): boolean =>
  txnsIn(raw).some(
    (one) =>
      one.client === client &&
      txnsIn(raw).some((two) => two.client === other && one !== two && areMeant(one, two)),
  );
const wrote = ({ steps }: RawTxn, key: unknown, value: unknown): boolean =>
  steps.some(([f, name, given]) => f !== "r" && `${name} ${given}` === `${key} ${value}`);
const reads = ({ steps, type }: RawTxn, key: unknown): readonly (readonly string[])[] =>
  type === "ok"
    ? steps.flatMap(([f, name, got]) =>
        f === "r" && String(name) === String(key) ? [[got ?? []].flat().map(String)] : [],
      )
    : [];
const textsOf = (value: unknown): readonly string[] => [value ?? []].flat().map(String);
const timesIn = (list: unknown, value: unknown): number =>
  textsOf(list).filter((one) => one === String(value)).length;
/** The reads of a key, each with what the transaction had written there in earlier steps. */
const readsIn = ({ steps }: RawTxn, key: unknown) => {
  const ofKey = steps.filter(([, name]) => String(name) === String(key));
  return ofKey.flatMap(([f, , read], place) => {
    const own = ofKey.slice(0, place).flatMap(([g, , value]) => (g === "r" ? [] : String(value)));
    return f === "r" ? [{ read, own }] : [];
  });
};
const shows = (txn: RawTxn, key: unknown, value: unknown): boolean =>
  reads(txn, key).some((got) => got.includes(String(value)));
const lacks = (txn: RawTxn, key: unknown, value: unknown): boolean =>
  reads(txn, key).some((got) => !got.includes(String(value)));

/** What a service is given or has, for a key of clients: the whole, unless it has the keys in it. */
function partOf(part: unknown, key: unknown): unknown {
  const value = typeof part === "string" && /^[[{]/.test(part) ? JSON.parse(part) : part;
  if (Array.isArray(value) && value.every((one) => Array.isArray(one) && one.length === 2))
    return new Map(value.map(([name, part]) => [String(name), part])).get(String(key));
  const hasKeys = (part: unknown) =>
    typeof part === "object" &&
    !Array.isArray(part) &&
    Object.keys(Object(part)).every((name) => /\d$/.test(name));
  const rows = [value, ...(Array.isArray(value) ? [] : Object.values<unknown>(Object(value)))].find(hasKeys);
  const row: unknown = rows === undefined ? value : Object(rows)[String(key)];
  // `{"version":3,"list":[1,2]}`
  return Object.values(Object(row)).find((part) => Array.isArray(part)) ?? row;
}
const stored = ({ body }: RawMessage): unknown => (body.type === "cas" ? body.to : body.value);
const isUpdate = ({ body }: RawMessage): boolean => /^(cas|write)$/.test(body.type);
const didStore = (raw: RawTrace, message: RawMessage): boolean =>
  isUpdate(message) && /_ok$/.test(raw.replyTo(message)?.body.type);

export const TRANSACTION_PROOFS: ProofsOf<typeof TRANSACTION_CLAIMS> = {
  "answered-otherwise": ({ node, text, got }, raw) => {
    const told = (step: unknown): string => (Array.isArray(step) ? step.slice(0, 2).join() : "");
    const isSo = (step: unknown, claimed: string) =>
      claimed.replaceAll(/[[\] "]/g, "").startsWith(`${told(step)},`);
    return txnsIn(raw).some(({ steps, type, nodes, request }) =>
      [request?.body.txn ?? []]
        .flat()
        .some(
          (asked: unknown, place: number) =>
            type === "ok" &&
            nodes[0] === node &&
            isSo(asked, text) &&
            (got === "nothing" ? steps[place] === undefined : isSo(steps[place], got)) &&
            JSON.stringify(asked) !== JSON.stringify(steps[place]),
        ),
    );
  },
  "found-nothing": (claim, raw) => about(claim).got === "nothing" && isOld(raw, claim, "nothing"),
  "read-without": (claim, raw) => isOld(raw, claim, about(claim).got),
  "read-replaced": (claim, raw) => isOld(raw, claim, claim.got),
  half: ({ node, key, value, otherKey, otherValue }, raw) =>
    some(raw, node, (reader) => shows(reader, otherKey, otherValue) && lacks(reader, key, value)) &&
    txnsIn(raw).some((writer) => wrote(writer, key, value) && wrote(writer, otherKey, otherValue)),
  "both-wrote-over": ({ client, other, key, got, ...claim }, raw) => {
    const isMeant = (txn: RawTxn) =>
      didRead(txn, key, got) && txn.steps.some(([f, name]) => f !== "r" && String(name) === String(key));
    return between(
      raw,
      client,
      other,
      (one, two) =>
        isMeant(one) && isMeant(two) && [one, two].some((txn) => wrote(txn, key, about(claim).value)),
    );
  },
  "each-missed": ({ client, other, key, otherKey, ...claim }, raw) =>
    between(
      raw,
      client,
      other,
      (one, two) =>
        lacks(one, key, about(claim).value) &&
        wrote(two, key, about(claim).value) &&
        lacks(two, otherKey, about(claim).otherValue) &&
        wrote(one, otherKey, about(claim).otherValue),
    ),
  "wrote-after": ({ client, other, key, value, otherKey, otherValue, got }, raw) =>
    between(
      raw,
      client,
      other,
      (one, two) =>
        lacks(one, key, value) &&
        wrote(two, key, value) &&
        wrote(one, otherKey, otherValue) &&
        wrote(two, otherKey, got),
    ) &&
    txnsIn(raw).some((txn) =>
      reads(txn, otherKey).some(
        (list) => list.includes(got) && list.indexOf(String(otherValue)) > list.indexOf(got),
      ),
    ),
  "each-built": ({ client, other }, raw) =>
    between(raw, client, other, (one, two) => isBuiltOn(one, two) && isBuiltOn(two, one)),
  accepted: (claim, raw) => {
    const { node, client, key, value } = claim;
    const [first, commit] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      [first, commit].every(({ dest }) => dest === node) &&
      tells(first, key, value) &&
      writerOf(raw, claim)?.client === claim.other &&
      first.arrived < commit.arrived &&
      some(
        raw,
        commit.src,
        (txn) =>
          txn.client === client &&
          lacks(txn, key, value) &&
          txn.asked < commit.sent &&
          (raw.replyTo(commit)?.arrived ?? END) < txn.answered &&
          txn.steps.some(([f, name, own]) => f !== "r" && tells(commit, name, own)),
      )
    );
  },
  "wrong-order": ({ key, value, otherValue, ...claim }, raw) =>
    raw.nodes.includes(about(claim).node) &&
    txnsIn(raw).some((one) =>
      txnsIn(raw).some(
        (two) =>
          wrote(one, key, otherValue) && wrote(two, key, value) && (one.ended < two.began || one === two),
      ),
    ) &&
    txnsIn(raw).some((txn) =>
      reads(txn, key).some(
        (got) => got.includes(String(value)) && got.indexOf(String(otherValue)) > got.indexOf(String(value)),
      ),
    ),
  circle: ({ count }, raw) => count > 2 && count <= txnsIn(raw).length,
  missed: ({ client, other, key, value }, raw) =>
    between(raw, client, other, (one, two) => wrote(two, key, value) && lacks(one, key, value)),
  "shows-refused": (claim, raw) => isShownBy(raw, claim) && writerOf(raw, claim)?.type === "fail",
  "shows-nobodys": (claim, raw) => isShownBy(raw, claim) && writerOf(raw, claim) === undefined,
  "shows-later": ({ node, key, value }, raw) =>
    some(raw, node, ({ steps }) => {
      const place = steps.findIndex(
        ([f, name, got]) =>
          f === "r" && String(name) === key && [got].flat().map(String).includes(`${value}`),
      );
      const isMeant = ([f, name, given]: RawTxn["steps"][number]) =>
        f !== "r" && `${name} ${given}` === `${key} ${value}`;
      return place >= 0 && steps.slice(place).some(isMeant);
    }),
  "shows-early": (claim, raw) =>
    some(
      raw,
      claim.node,
      (txn) => shows(txn, claim.key, claim.value) && (writerOf(raw, claim)?.began ?? 0) > txn.ended,
    ),
  "shows-twice": ({ node, key, value, times }, raw) =>
    times > 1 &&
    // The append may never have been answered.
    raw.messages.filter(
      ({ src, body }) => isClient(src) && toJson(body.txn ?? []).includes(`["append",${key},${value}]`),
    ).length === 1 &&
    some(raw, node, (txn) => reads(txn, key).some((got) => timesIn(got, value) === times)),
  "added-again": (claim, raw) => {
    const { node, key, value, count } = claim;
    const change = raw.messages.find((one) => raw.replyTo(one) === raw.message(claim, -1));
    return (
      change?.src === node &&
      isDone(raw, change) &&
      timesIn(partOf(change.body.from, key), value) === 0 &&
      timesIn(partOf(change.body.to, key), value) === count
    );
  },
  "not-stored": ({ node, service, client }, raw) =>
    raw.to(service).length > 0 &&
    txnsIn(raw).some(
      (txn) =>
        txn.client === client &&
        txn.handler === node &&
        txn.type === "ok" &&
        txn.steps.some(([f]) => f !== "r") &&
        !raw.messages.some(
          (one) =>
            one.src === node &&
            one.dest === service &&
            isUpdate(one) &&
            one.sent > (txn.request?.arrived ?? 0) &&
            one.sent < txn.done,
        ),
    ),
  "own-write-unseen": ({ node, key, value, got }, raw) =>
    some(raw, node, (txn) =>
      readsIn(txn, key).some(
        ({ read, own }) =>
          textOf(read) === got && own.includes(`${value}`) && !textsOf(read).includes(`${value}`),
      ),
    ),
  "came-between": ({ node, key, read: before, appended, got }, raw) => {
    return some(raw, node, (txn) => {
      const found = readsIn(txn, key);
      return found.some(({ read, own }, place) => {
        const earlier = found[place - 1];
        const since = own.slice(earlier?.own.length ?? 0);
        const expected = [...textsOf(earlier?.read), ...since];
        const isSo =
          earlier === undefined
            ? !textsOf(read).join().endsWith(since.join())
            : textsOf(read).join() !== expected.join();
        return (
          textOf(read) === got &&
          since.join() === appended.join() &&
          before === (earlier === undefined ? null : textOf(earlier.read)) &&
          isSo
        );
      });
    });
  },
  "two-states": ({ node, key, value, got }, raw) =>
    some(raw, node, (txn) => {
      const found = readsIn(txn, key);
      return found.some(
        ({ read, own }, place) =>
          textOf(read) === got &&
          got !== value &&
          found.slice(0, place).some((one) => textOf(one.read) === value && one.own.length === own.length),
      );
    }),
  "two-orders": ({ node, by, key, value, got }, raw) =>
    some(raw, node, (txn) => didRead(txn, key, got)) && some(raw, by, (txn) => didRead(txn, key, value)),
  "had-it-late": (claim, raw) =>
    claim.text === (isNode(claim.node) ? "got" : "stored") && isLate(raw, claim, claim.other, claim.key),
  "first-try": (claim, raw) => {
    const { node, service, key, got } = claim;
    const [answer, stored] = [raw.message(claim, -2), raw.message(claim, -1)];
    return some(raw, node, (txn) => {
      const changes = changesOf(raw, txn).filter(({ dest }) => dest === service);
      const refused = changes.find((one) => raw.replyTo(one) === answer);
      return (
        refused !== undefined &&
        answer.body.type === "error" &&
        changes.includes(stored) &&
        isDone(raw, stored) &&
        txn.steps.some(
          ([f, name, read]) =>
            f === "r" && String(name) === key && isFoundBy(refused, txn, key, textOf(read)),
        ) &&
        textOf(partOf(stored.body.from, key) ?? null) === got
      );
    });
  },
  "answered-unheard": (claim, raw) =>
    some(raw, claim.node, (txn) => txn.client === claim.client && didNotWait(raw, txn, claim)),
  "stored-without": (claim, raw) => {
    const { node, by, key, value } = claim;
    const change = raw.message(claim, -1);
    const has = (one: RawMessage | undefined) => containsNumber(one && partOf(stored(one), key), value);
    const before = raw.messages
      .filter(
        (one) => one.dest === node && toJson(one.body.key) === toJson(change.body.key) && didStore(raw, one),
      )
      .filter(({ arrived }) => arrived < change.arrived)
      .toSorted((one, other) => one.arrived - other.arrived);
    return (
      [change.src, change.dest].join() === [by, node].join() &&
      didStore(raw, change) &&
      raw.messages.some(({ src, body }) => isClient(src) && toJson(body.txn).includes(`,${key},${value}]`)) &&
      !has(change) &&
      has(before.at(-1))
    );
  },
  "arrived-last": (claim, raw) => {
    const { node, by, got, value } = claim;
    const { key } = about(claim);
    const [first, last] = [raw.message(claim, 0), raw.message(claim, -1)];
    return (
      [first, last].every(({ src, dest }) => src === by && dest === node) &&
      tells(first, key, value) &&
      tells(last, key, got) &&
      last.sent < first.sent &&
      last.arrived > first.arrived &&
      some(raw, node, (txn) => txn.answered > last.arrived && didRead(txn, key, got))
    );
  },
  "answered-without": (claim, raw) => {
    const { node, other, value, at } = claim;
    const { key } = about(claim);
    const [first, last] = [raw.message(claim, 0), raw.message(claim, -1)];
    if (isNode(node))
      return (
        first.dest === node &&
        raw.to(other).some(({ src, sent }) => src === node && sent > first.arrived) &&
        raw.timeAt(first.arrived) === at &&
        tells(first, key, value) &&
        some(raw, node, (txn) => txn.answered > first.arrived && lacks(txn, key, value))
      );
    return (
      first.dest === node &&
      raw.timeAt(raw.replyTo(first)?.sent ?? 0) === at &&
      containsNumber(stored(first), value) &&
      last.src === node &&
      last.dest === other &&
      last.sent > first.arrived &&
      !containsNumber(partOf(last.body.value, key), value)
    );
  },
  "one-by-one": (claim, raw) => {
    const { node, by, other, value, otherValue } = claim;
    const { key } = about(claim);
    const [first, last] = [raw.message(claim, 0), raw.message(claim, -1)];
    return (
      txnsIn(raw).some((txn) => wrote(txn, key, value) && wrote(txn, about(claim).otherKey, otherValue)) &&
      first !== last &&
      [first, last].every(({ src, dest }) => src === by && dest === last.dest) &&
      containsNumber(first.body, otherValue) &&
      tells(last, key, value) &&
      raw.messages.some(
        ({ src, dest, arrived }) =>
          src === other && dest === node && arrived > first.arrived && arrived < last.arrived,
      )
    );
  },
  "half-undone": ({ client, key, value, got }, raw) =>
    txnsIn(raw).some((txn) => {
      const [early, late] = [value, got].map((one) =>
        txn.steps.findIndex(([f, name, given]) => f !== "r" && `${name} ${given}` === `${key} ${one}`),
      );
      const isKept = txnsIn(raw).some((reader) => reader.began > txn.ended && shows(reader, key, value));
      return (
        txn.client === client && txn.type === "fail" && early !== -1 && (early ?? 0) < (late ?? 0) && isKept
      );
    }),
  "never-its-own": ({ count }, raw) => {
    const found = txnsIn(raw).flatMap(({ type, steps }) =>
      steps.flatMap(([f, key, got], place) => {
        const own = steps.slice(0, place).findLast(([g, name]) => g !== "r" && name === key);
        return type === "ok" && f === "r" && own !== undefined
          ? [got ?? []].flat().some((one) => one === own[2])
          : [];
      }),
    );
    return found.length === count && !found.includes(true);
  },
  grown: ({ count, size }, raw) => {
    const found = txnsIn(raw).flatMap(({ type, steps }) =>
      steps.flatMap(([f, key, got], place) => {
        const own = steps.slice(place).findLast(([g, name]) => g !== "r" && name === key);
        return type === "ok" && f === "r" && own !== undefined
          ? [[got ?? []].flat().some((one) => one === own[2])]
          : [];
      }),
    );
    return found.length === size && found.filter(Boolean).length === count;
  },
  "given-otherwise": (claim, raw) => {
    const { node, service, key, value, got } = claim;
    const answer = raw.message(claim, 0);
    return (
      [answer.src, answer.dest].join() === [service, node].join() &&
      textOf(partOf(answer.body.value, key) ?? null) === String(value) &&
      String(value) !== got &&
      some(
        raw,
        node,
        (txn) => txn.asked < answer.arrived && answer.arrived < txn.answered && didRead(txn, key, got),
      )
    );
  },
  "name-taken": (claim, raw) => {
    const [first, last] = [raw.message(claim, 0), raw.message(claim, 1)];
    const isMeant = (one: RawMessage, node: string) =>
      [one.src, one.dest, toJson(one.body.key)].join() === [node, claim.service, claim.name].join();
    return (
      isMeant(first, claim.by) &&
      isMeant(last, claim.node) &&
      first.arrived < last.arrived &&
      [first, last].every((one) => didStore(raw, one)) &&
      toJson(stored(first)) !== toJson(stored(last))
    );
  },
  "never-found": ({ count }, raw) => {
    const found = txnsIn(raw).flatMap(({ type, steps }) =>
      steps.flatMap(([f, key, got], place) =>
        type === "ok" && f === "r" && !steps.slice(0, place).some(([g, name]) => g !== "r" && name === key)
          ? [got ?? []].flat().length
          : [],
      ),
    );
    return found.length === count && found.every((length) => length === 0);
  },
  "only-reads-unchecked": ({ count }, raw) => {
    const begun = txnsIn(raw).flatMap(({ type, steps }) =>
      steps.flatMap(([f, key, got], place) => {
        const isFirst = steps.findIndex(([g, name]) => g === "r" && name === key) === place;
        const isWritten = steps.slice(place).some(([g, name]) => g !== "r" && name === key);
        return type === "ok" && f === "r" && isFirst && isWritten ? [toJson([key, got])] : [];
      }),
    );
    return begun.length === count && new Set(begun).size === count;
  },
  "got-both-at-once": ({ node, ...claim }, raw) => {
    const { client, other } = about(claim);
    return between(
      raw,
      client,
      other,
      (one, two) =>
        [one, two].every(({ handler }) => handler === node) &&
        (one.request?.arrived ?? END) < two.done &&
        (two.request?.arrived ?? END) < one.done,
    );
  },
  "wrote-meanwhile": ({ node, value, client, ...claim }, raw) =>
    some(
      raw,
      node,
      (writer) =>
        writer.client === client &&
        wrote(writer, about(claim).key, value) &&
        txnsIn(raw).some(
          (reader) =>
            reader !== writer &&
            (writer.request?.arrived ?? 0) < reader.answered &&
            (reader.request?.arrived ?? reader.asked) < writer.done &&
            shows(reader, about(claim).key, value) &&
            // What was there before the reader's own write did not come between.
            !changesOf(raw, reader).some(
              (change) =>
                isDone(raw, change) &&
                containsNumber(partOf(change.body.from, about(claim).key), value) &&
                reader.steps.some(
                  ([f, name, own], place) =>
                    f !== "r" &&
                    String(name) === about(claim).key &&
                    lacks({ ...reader, steps: reader.steps.slice(place) }, name, own),
                ),
            ),
        ),
    ),
  "given-away": (claim, raw) => {
    const message = raw.message(claim, 0);
    const { key } = about(claim);
    return (
      message.src === claim.by &&
      message.dest === claim.node &&
      tells(message, key, claim.value) &&
      some(
        raw,
        claim.by,
        (txn) => txn.type === "fail" && wrote(txn, key, claim.value) && message.sent < txn.answered,
      ) &&
      txnsIn(raw).some((reader) => shows(reader, key, claim.value) && message.sent < reader.answered)
    );
  },
};

/** What a claim is about, though its words do not say it. */
const about = (
  claim: object,
): {
  readonly key: string;
  readonly value: number | string;
  readonly otherValue: number | string;
  readonly otherKey: string;
  readonly got: string;
  readonly node: string;
  readonly client: string;
  readonly other: string;
} => Object(claim);
const writerOf = (raw: RawTrace, { key, value }: { readonly key: string; readonly value: unknown }) =>
  txnsIn(raw).find((txn) => wrote(txn, key, value));
const isShownBy = (
  raw: RawTrace,
  { node, key, value }: { readonly node: string; readonly key: string; readonly value: unknown },
): boolean => some(raw, node, (txn) => shows(txn, key, value));

/** A read without what was written before it began. */
const isOld = (
  raw: RawTrace,
  claim: { readonly node: string; readonly by: string; readonly key: string; readonly value: unknown },
  got?: string,
): boolean =>
  some(
    raw,
    claim.node,
    (reader) =>
      (got === undefined || didRead(reader, claim.key, got)) &&
      lacks(reader, claim.key, claim.value) &&
      some(
        raw,
        claim.by,
        (writer) =>
          writer.type === "ok" && wrote(writer, claim.key, claim.value) && writer.ended < reader.began,
      ),
  );

/** Whether a value came to a node or a service only after that had been asked for the key. */
function isLate(
  raw: RawTrace,
  claim: {
    readonly node: string;
    readonly by: string;
    readonly value: unknown;
    readonly at: number;
    readonly messages?: readonly number[];
  },
  asker: string,
  key: string,
): boolean {
  const { node, by, value } = claim;
  const message = raw.message(claim, -1);
  const at = isNode(node) ? message.arrived : (raw.replyTo(message)?.sent ?? END);
  const isKnown = isNode(node)
    ? toldBefore(raw, node, pair(key, value), at)
    : raw.messages.some(
        (one) =>
          one !== message &&
          one.dest === node &&
          one.body.key === message.body.key &&
          didStore(raw, one) &&
          one.arrived < message.arrived &&
          containsNumber(partOf(stored(one), key), value),
      );
  return (
    [message.src, message.dest].join() === [by, node].join() &&
    raw.timeAt(at) === claim.at &&
    !isKnown &&
    tells(message, key, value) &&
    txnsIn(raw).some(
      (txn) =>
        lacks(txn, key, value) &&
        // What nobody had asked for yet, nobody could show.
        txnsIn(raw).some((writer) => wrote(writer, key, value) && writer.asked < txn.answered) &&
        raw.messages.some(
          (one) =>
            [one.src, one.dest].join() === [asker, node].join() &&
            one.arrived >= txn.asked &&
            (isNode(node) ? one.arrived : (raw.replyTo(one)?.sent ?? END)) < at,
        ),
    )
  );
}

/** Whether a node answered a client though what it had asked for it was still open. */
function didNotWait(
  raw: RawTrace,
  txn: Pick<RawTxn, "asked" | "answered">,
  claim: { readonly other: string; readonly time: number; readonly messages?: readonly number[] },
): boolean {
  const question = raw.message(claim, 0);
  return (
    question.dest === claim.other &&
    question.sent > txn.asked &&
    raw.timeAt(txn.answered) - raw.timeAt(question.sent) === claim.time &&
    (raw.replyTo(question)?.arrived ?? END) > txn.answered
  );
}

/** Each cas for a transaction that was to store what it wrote. */
const changesOf = (raw: RawTrace, txn: RawTxn): readonly RawMessage[] =>
  raw.messages.filter(
    ({ src, dest, sent, body }) =>
      src === txn.handler &&
      !isNode(dest) &&
      body.type === "cas" &&
      sent > txn.asked &&
      sent < txn.answered &&
      txn.steps.some(
        ([f, key, value]) =>
          f !== "r" &&
          containsNumber(partOf(body.to, key), value) &&
          !containsNumber(partOf(body.from, key), value),
      ),
  );
const isDone = (raw: RawTrace, change: RawMessage): boolean => raw.replyTo(change)?.body.type === "cas_ok";
/** Whether a cas expected what its transaction had read, but for what that wrote itself. */
function isFoundBy({ body }: RawMessage, txn: RawTxn, key: unknown, got: unknown): boolean {
  const others = (part: unknown) =>
    [part ?? []]
      .flat()
      .filter((one) => !wrote(txn, key, one))
      .join();
  return txn.steps.some(
    ([f, name, read]) =>
      f === "r" &&
      String(name) === String(key) &&
      textOf(read) === String(got) &&
      others(read) === others(partOf(body.from, key)),
  );
}
const didRead = ({ steps }: RawTxn, key: unknown, got: unknown): boolean =>
  steps.some(([f, name, one]) => f === "r" && String(name) === String(key) && textOf(one) === String(got));
const tells = (message: RawMessage, key: unknown, value: unknown): boolean =>
  isNode(message.dest)
    ? message.values.includes(pair(key, value)) || containsNumber(message.body, value)
    : containsNumber(stored(message), value);
const isBuiltOn = (one: RawTxn, other: RawTxn): boolean =>
  other.steps.some(
    ([f, key, value]) =>
      f !== "r" &&
      (shows(one, key, value) || one.steps.some(([g, name]) => g !== "r" && String(name) === String(key))),
  );
const toldBefore = (raw: RawTrace, node: string, value: number, until: number): boolean =>
  carriersTo(raw, node, until).some(({ src, values }) => isNode(src) && values.includes(value));
