/**
 * Nodes may send anything to anybody, so no trace may make an explanation hang or throw. The runs here have a
 * workload's real requests, and between them messages of any shape. Few addresses, types and ids are drawn,
 * so that messages often answer, repeat and contradict each other.
 */
import { type Datum, type ExactRecord, keyword, MessageIndex, runOfEvents } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { countConversation } from "../src/conversation/conversation.ts";
import { judgeAndDiagnose } from "./checkers-with-findings.ts";
import { chooseChecker } from "./choose-checker.ts";
import { RunBuilder } from "./run-builder.ts";

/** A request, with the value of its invocation and of its completion in the history. */
interface Operation {
  readonly body: ExactRecord & { readonly type: string };
  readonly argument: Datum;
  readonly result: Datum;
}

/** Builds an operation. `unique` differs for every operation, while `small` may repeat. */
type CreateOperation = (unique: number, small: number) => Operation;

function operation(type: string, fields: ExactRecord, argument: Datum, result = argument): Operation {
  return { body: { type, ...fields }, argument, result };
}

const WORKLOADS: { readonly [workload: string]: readonly CreateOperation[] } = {
  echo: [(n) => operation("echo", { echo: `${n}` }, `${n}`, { echo: "other" })],
  "unique-ids": [(_, id) => operation("generate", {}, null, id)],
  broadcast: [
    (message) => operation("broadcast", { message }, message),
    (_, value) => operation("read", {}, null, [value]),
  ],
  "g-counter": [
    (_, delta) => operation("add", { delta }, delta),
    (_, total) => operation("read", {}, null, total),
  ],
  "lin-kv": [
    (_, value) => operation("write", { key: 0, value }, [0, value]),
    (_, value) => operation("read", { key: 0 }, [0, null], [0, value]),
    (to, from) => operation("cas", { key: 0, from, to }, [0, [from, to]]),
  ],
  kafka: [
    (msg, offset) =>
      operation(
        "send",
        { key: "0", msg },
        [[keyword("send"), "0", msg]],
        [[keyword("send"), "0", [offset, msg]]],
      ),
    (_, offset) =>
      operation(
        "poll",
        { offsets: { 0: 0 } },
        [[keyword("poll")]],
        [[keyword("poll"), new Map([["0", [[offset, offset]]]])]],
      ),
  ],
  "txn-rw-register": [
    (value) => operation("txn", { txn: [["w", 0, value]] }, [[keyword("w"), 0, value]]),
    (_, value) =>
      operation("txn", { txn: [["r", 0, null]] }, [[keyword("r"), 0, null]], [[keyword("r"), 0, value]]),
  ],
};

const node = fc.constantFrom("n0", "n1");
const address = fc.oneof(node, node, fc.constantFrom("lin-kv", "seq-kv", "c0", "c2"));
const small = fc.nat(3);
const value = fc.oneof(
  small,
  fc.constantFrom(null, true, "1", "", "{"),
  fc.array(small),
  fc.record({ 0: small }),
);
const id = fc.oneof({ arbitrary: small, weight: 5 }, value);
const type = fc.constantFrom("gossip", "gossip_ok", "read", "read_ok", "cas", "write", "error", "init", 7);
const code = fc.constantFrom(11, 20, 22, "22");
const body = fc.record(
  { type, msg_id: id, in_reply_to: id, code, key: value, value, from: value, to: value, message: value },
  { requiredKeys: [] },
);

const traffic = fc.record({
  src: address,
  dest: address,
  body,
  fate: fc.constantFrom("delivered", "delivered", "dropped", "in-flight", "duplicated"),
  // Storms are only sought among many messages.
  copies: fc.constantFrom(1, 1, 1, 25),
});

const exchange = fc.record({
  node,
  choice: small,
  small,
  meanwhile: fc.array(traffic, { maxLength: 4 }),
  reply: body,
  ending: fc.constantFrom("ok", "ok", "ok", "ok", "fail", "exception", "timeout"),
  afterwards: fc.array(traffic, { maxLength: 2 }),
});

type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

function addTraffic(run: RunBuilder, { src, dest, body, fate, copies }: Drawn<typeof traffic>): void {
  for (let copy = 0; copy < copies; copy++) {
    const id = run.sendInFlight(src, dest, body);
    if (fate === "dropped") run.drop(id);
    if (fate === "delivered" || fate === "duplicated") run.deliver(id);
    if (fate === "duplicated") run.deliver(id);
  }
}

function buildRun(operations: readonly CreateOperation[], exchanges: readonly Drawn<typeof exchange>[]) {
  const run = new RunBuilder();
  for (const [index, { node, choice, small, meanwhile, reply, ending, afterwards }] of exchanges.entries()) {
    const create = operations[choice % operations.length];
    if (create === undefined) continue;
    const { body, argument, result } = create(index, small);
    const call = run.call(node, body, argument);
    for (const message of meanwhile) addTraffic(run, message);
    const isFinal = index >= exchanges.length - 2;
    if (ending === "ok")
      run.reply(call, reply, { type: "ok", value: result, ...(isFinal && { final: true }) });
    else if (ending === "fail") run.reply(call, reply, { type: "fail", error: [keyword("abort"), null] });
    else if (ending === "exception") run.replyMalformed(call, reply);
    else run.timeOut(call);
    for (const message of afterwards) addTraffic(run, message);
  }
  return runOfEvents(run.events);
}

test.each(Object.entries(WORKLOADS))(
  "any messages in a run of %s can be explained",
  async (workload, operations) => {
    const checker = chooseChecker({ workload, options: { "consistency-models": ["serializable"] } });
    const property = fc.property(fc.array(exchange, { minLength: 1, maxLength: 10 }), (exchanges) => {
      const run = buildRun(operations, exchanges);
      // Explanations follow chains of replies, which end only if each step leads back in time.
      for (const message of run.messages.values()) {
        expect(MessageIndex.of(run).requestOf(message)?.id ?? -1).toBeLessThan(message.id);
      }
      const { findings } = judgeAndDiagnose(run, checker, { availability: null, maelstromCompat: false });
      // Serializing evaluates the further cases, too.
      expect(JSON.stringify(findings)).not.toMatch(/"id":"\w+-unexplained"/);
      countConversation(run);
    });
    await fc.assert(property, { numRuns: 100 });
  },
);
