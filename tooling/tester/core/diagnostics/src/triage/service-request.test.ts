import { checkCounter } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

const MISSING_KEY = { type: "error", code: 20 };

/** n0 acknowledges an add after one request to a service. Then n1's final read returns `total`. */
function diagnose(service: string, request: ExactRecord, reply: ExactRecord | null, total = 0) {
  const run = new RunBuilder();
  const add = run.callAdd("n0", 3);
  run.send("n0", service, { msg_id: 7, ...request });
  if (reply !== null) run.send(service, "n0", { ...reply, in_reply_to: 7 });
  run.reply(add, { type: "add_ok" });
  const read = run.wait(10_000).call("n1", { type: "read" });
  run.reply(read, { type: "read_ok", value: total }, { type: "ok", value: total, final: true });
  return run.diagnose(checkCounter);
}

test.each<[service: string, request: ExactRecord, expected: string]>([
  [
    "seq-kv",
    { type: "compare_and_swap", key: 1, from: 0, to: 3 },
    '"cas","msg_id":7,"key":1,"from":0,"to":3',
  ],
  ["lin-kv", { type: "swap", key: 1, old: 0, new: 3 }, '"cas","msg_id":7,"key":1,"from":…,"to":…'],
  ["lww-kv", { type: "put", key: 1, val: 3 }, '"write","msg_id":7,"key":1,"value":3'],
  ["lin-kv", { key: 1 }, '"read","msg_id":7,"key":1'],
  ["lin-tso", { type: "timestamp" }, '"ts","msg_id":7'],
])("a request of unknown type to %s leads the wrong total: %j", (service, request, expected) => {
  const findings = diagnose(service, request, null);
  expect(findings).toMatchObject([
    { kind: "malformed-request", severity: "error", node: "n0" },
    { kind: "wrong-total" },
  ]);
  expect(findings[0]?.story.because).toContain(`glomers workloads ${service}`);
  expect(findings[0]?.story.quotes).toContain(`expected: {"type":${expected}}`);
});

test.each<[field: string, request: ExactRecord, reply: ExactRecord, expected: string]>([
  ["value", { type: "write", key: 1, val: 3 }, { type: "write_ok" }, '"key":1,"value":3}'],
  ["key", { type: "read" }, MISSING_KEY, '"key":…}'],
  [
    "from",
    { type: "cas", key: 1, old: 0, to: 3, create_if_not_exists: true },
    MISSING_KEY,
    '"from":0,"to":3,',
  ],
  [
    "create_if_not_exists",
    { type: "cas", key: 1, from: 0, to: 3, createIfNotExists: true },
    MISSING_KEY,
    '"to":3,"create_if_not_exists":true}',
  ],
])("a request without %s leads the report, and the wrong total stays", (field, request, reply, expected) => {
  const [first, ...others] = diagnose("seq-kv", request, reply);
  expect(first?.story.headline).toBe(
    `n0's ${request.type} request to seq-kv is missing the field "${field}".`,
  );
  expect(first?.story.quotes?.at(-1)).toContain(expected);
  expect(others).toMatchObject([{ kind: "wrong-total" }]);
});

test("in a valid run, a malformed request is only a warning", () => {
  const findings = diagnose("seq-kv", { type: "get", key: 1 }, null, 3);
  expect(findings).toMatchObject([{ kind: "malformed-request", severity: "warning" }]);
});

test.each<[name: string, request: ExactRecord, reply: ExactRecord | null]>([
  ["the unused fields of a struct", { type: "read", key: 1, value: null, in_reply_to: 0, x: 1 }, MISSING_KEY],
  ["a null value", { type: "write", key: null, value: null }, { type: "write_ok" }],
  ["a null flag", { type: "cas", key: 1, from: 0, to: 3, create_if_not_exists: null }, MISSING_KEY],
  ["a cas that only creates", { type: "cas", key: 1, to: 3, create_if_not_exists: true }, { type: "cas_ok" }],
  ["a flag of its own", { type: "cas", key: 1, from: 0, to: 3, isRetry: true }, { type: "cas_ok" }],
  ["an answer to the service's reply", { type: "error", code: 10, in_reply_to: 1 }, null],
])("a node is not accused of %s", (_, request, reply) => {
  expect(diagnose("seq-kv", request, reply).map(({ kind }) => kind)).toEqual(["wrong-total"]);
});
