/**
 * Our checks must accept and reject the same bodies as Maelstrom.
 *
 * The oracle is a second, independent statement of MAELSTROM.md 7.2, 10 and 11, written as predicates.
 * The inputs are mutations of the schemas' examples.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Contract } from "../definition.ts";
import { init } from "../generated/contracts.ts";
import { catalogue } from "../schema/catalogue.ts";
import { replySchema, requestSchema } from "../schema/rpc.ts";
import type { Check } from "../violation.ts";
import { checkEnvelope } from "./check.ts";
import { serviceContracts, workloadContracts } from "./workloads.ts";

type Predicate = (value: unknown) => boolean;
type Shape = { readonly [key: string]: Predicate };

const any: Predicate = () => true;
const integer: Predicate = Number.isInteger;
const string: Predicate = (value) => typeof value === "string";
const isNull: Predicate = (value) => value === null;
const exactly =
  (expected: string): Predicate =>
  (value) =>
    value === expected;
const listOf =
  (item: Predicate): Predicate =>
  (value) =>
    Array.isArray(value) && value.every(item);
const nullOr =
  (predicate: Predicate): Predicate =>
  (value) =>
    value === null || predicate(value);
const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const mapOf =
  (item: Predicate): Predicate =>
  (value) =>
    isObject(value) && Object.values(value).every(item);
const tupleOf =
  (...items: readonly Predicate[]): Predicate =>
  (value) =>
    Array.isArray(value) && value.length === items.length && items.every((item, index) => item(value[index]));
const oneOf =
  (...predicates: readonly Predicate[]): Predicate =>
  (value) =>
    predicates.some((predicate) => predicate(value));

const read = tupleOf(exactly("r"), any, isNull);
const append = tupleOf(exactly("append"), any, any);
const write = tupleOf(exactly("w"), any, any);
const counter = { add: [{ delta: integer }, {}], read: [{}, { value: integer }] } as const;
const keyValue = { read: [{ key: any }, { value: any }], write: [{ key: any, value: any }, {}] } as const;
const cas = { key: any, from: any, to: any };

/** Fields of requests and of replies. */
const expected: { readonly [protocol: string]: { readonly [type: string]: readonly [Shape, Shape] } } = {
  init: { init: [{ node_id: string, node_ids: listOf(string) }, {}] },
  echo: { echo: [{ echo: any }, { echo: any }] },
  "unique-ids": { generate: [{}, { id: any }] },
  broadcast: {
    topology: [{ topology: mapOf(listOf(string)) }, {}],
    broadcast: [{ message: any }, {}],
    read: [{}, { messages: nullOr(listOf(any)) }],
  },
  "g-set": { add: [{ element: any }, {}], read: [{}, { value: nullOr(listOf(any)) }] },
  "g-counter": counter,
  "pn-counter": counter,
  "lin-kv": { ...keyValue, cas: [cas, {}] },
  kafka: {
    send: [{ key: string, msg: any }, { offset: integer }],
    poll: [{ offsets: mapOf(integer) }, { msgs: mapOf(nullOr(listOf(tupleOf(integer, any)))) }],
    commit_offsets: [{ offsets: mapOf(integer) }, {}],
    list_committed_offsets: [{ keys: listOf(string) }, { offsets: mapOf(integer) }],
  },
  "txn-list-append": {
    txn: [
      { txn: listOf(oneOf(read, append)) },
      { txn: nullOr(listOf(oneOf(tupleOf(exactly("r"), any, nullOr(listOf(any))), append))) },
    ],
  },
  "txn-rw-register": {
    txn: [
      { txn: listOf(oneOf(read, write)) },
      { txn: nullOr(listOf(oneOf(tupleOf(exactly("r"), any, any), write))) },
    ],
  },
  kv: { ...keyValue, cas: [{ ...cas, "create_if_not_exists?": (value) => typeof value === "boolean" }, {}] },
  "lin-tso": { ts: [{}, { ts: integer }] },
};

/** A key that ends in `?` is optional. An open shape allows additional keys. */
function matchesShape(shape: Shape, open: boolean): Predicate {
  const keys = Object.keys(shape).map((key) => key.replace("?", ""));
  return (value) =>
    isObject(value) &&
    Object.entries(shape).every(([key, predicate]) => {
      const name = key.replace("?", "");
      return Object.hasOwn(value, name) ? predicate(Reflect.get(value, name)) : key.endsWith("?");
    }) &&
    (open || Object.keys(value).every((key) => keys.includes(key)));
}

const contracts: { readonly [protocol: string]: Contract } = {
  ...serviceContracts,
  ...workloadContracts,
  init,
  kv: serviceContracts["seq-kv"],
};

const trickyKeys = ["__proto__", "constructor", "toString", "hasOwnProperty", "extra", "msg_id", ""];

/**
 * Generates variants of an example with one mutation each. They are JSON text, because only parsing makes
 * `__proto__` an own key.
 */
function mutate(example: unknown): fc.Arbitrary<string> {
  const value = fc.oneof(
    fc.constantFrom<unknown>(null, 0, -1, 1.5, "", "r", true, [], {}, [[]], [null], { a: null }),
    fc.jsonValue({ maxDepth: 2 }),
  );
  const replaced = value.map((other) => JSON.stringify(other));
  if (Array.isArray(example)) {
    const items = example.map((item) => JSON.stringify(item));
    const within = example.map((item, index) => mutate(item).map((text) => `[${items.with(index, text)}]`));
    const shorter = example.map((_, index) => fc.constant(`[${items.toSpliced(index, 1)}]`));
    const longer = replaced.map((text) => `[${[...items, text]}]`);
    return fc.oneof(replaced, longer, ...within, ...shorter);
  }
  if (isObject(example)) {
    const entries = Object.entries(example);
    const texts = entries.map(([key, item]) => `${JSON.stringify(key)}:${JSON.stringify(item)}`);
    const within = entries.map(([key, item], index) =>
      mutate(item).map((text) => `{${texts.with(index, `${JSON.stringify(key)}:${text}`)}}`),
    );
    const without = texts.map((_, index) => fc.constant(`{${texts.toSpliced(index, 1)}}`));
    const key = fc.oneof(fc.constantFrom(...trickyKeys), fc.string());
    const withMore = fc
      .tuple(key, replaced)
      .filter(([name]) => !Object.hasOwn(example, name))
      .map(([name, text]) => `{${[...texts, `${JSON.stringify(name)}:${text}`]}}`);
    return fc.oneof(replaced, withMore, withMore, ...within, ...without);
  }
  return replaced;
}

/** A violation's path is only useful if its parent exists in the body. */
function parentExists(body: unknown, path: string): boolean {
  const keys = path.split("/").slice(1, -1);
  return (
    keys.reduce<unknown>((at, key) => {
      const name = key.replaceAll("~1", "/").replaceAll("~0", "~");
      return typeof at === "object" && at !== null && Object.hasOwn(at, name)
        ? Reflect.get(at, name)
        : undefined;
    }, body) !== undefined
  );
}

async function expectAgreement(
  check: Check | null,
  predicate: Predicate,
  examples: readonly unknown[],
): Promise<void> {
  for (const example of examples) {
    expect(check?.(example)).toBeNull();
    expect(predicate(example)).toBe(true);
    await fc.assert(
      fc.property(mutate(example), (json) => {
        const body: unknown = JSON.parse(json);
        const violation = check?.(body);
        expect(violation === null).toBe(predicate(body));
        if (violation) expect(parentExists(body, violation.path)).toBe(true);
      }),
      { numRuns: 400 },
    );
  }
}

describe.each(catalogue)("$name", ({ name, rpcs }) => {
  test.each(rpcs)("$type is validated as Maelstrom validates it", async (rpc) => {
    const definition = contracts[name]?.[rpc.type];
    const [request = {}, reply = {}] = expected[name]?.[rpc.type] ?? [];
    expect(definition).toMatchObject({ type: rpc.type, replyType: `${rpc.type}_ok` });

    const isValidRequest = matchesShape({ type: exactly(rpc.type), "msg_id?": integer, ...request }, true);
    await expectAgreement(
      definition?.checkRequest ?? null,
      isValidRequest,
      requestSchema(rpc).examples ?? [],
    );

    // Maelstrom checks only the type of init_ok, so that is the only reply that allows extra keys.
    const open = name === "init";
    const head = {
      type: exactly(`${rpc.type}_ok`),
      in_reply_to: integer,
      ...(open ? {} : { "msg_id?": integer }),
    };
    const isValidReply = matchesShape({ ...head, ...reply }, open);
    await expectAgreement(definition?.checkReply ?? null, isValidReply, replySchema(rpc).examples ?? []);
  });
});

test("the oracle covers exactly the RPCs of the catalogue", () => {
  const catalogued = catalogue.map(({ name, rpcs }) => [name, rpcs.map(({ type }) => type)]);
  expect(Object.entries(expected).map(([name, types]) => [name, Object.keys(types)])).toEqual(catalogued);
});

test("the envelope is validated as Maelstrom validates it", async () => {
  const body: Predicate = (value) => value === null || isObject(value);
  await expectAgreement(
    checkEnvelope,
    matchesShape({ "id?": integer, src: string, dest: string, "body?": body }, false),
    [
      { id: 3, src: "n0", dest: "c1", body: { type: "echo_ok" } },
      { src: "n0", dest: "c1" },
    ],
  );
});
