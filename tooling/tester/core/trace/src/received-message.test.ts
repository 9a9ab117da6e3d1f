/** The expected orders come from Clojure 1.11 and Cheshire 5.11, called as Maelstrom calls them. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type ExactJson, printExactJson, readExactJson } from "./exact-json.ts";
import { copyReceivedBody, printReceivedLine, viewReceivedBody } from "./received-message.ts";
import type { SendEvent, TraceHeader } from "./trace/events.ts";
import { parseTrace } from "./trace/read.ts";
import { traceHeaderLine, traceLine } from "./trace/write.ts";

function printObject(keys: string, value = "0"): string {
  const fields = keys.split(" ").map((key) => `${JSON.stringify(key)}:${value}`);
  return `{${fields.join(",")}}`;
}

function toMessage(body: ExactJson, dest = "n0"): SendEvent {
  return { kind: "send", at: 0, id: 1, src: "n1", dest, body };
}

const toLine = (body: string): string => `{"id":1,"src":"n1","dest":"n0","body":${body}}`;

const OFFSETS = "0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15";
const RECEIVED_OFFSETS = "9 3 4 8 14 15 7 5 12 13 6 1 0 11 2 10";
const LOG_BODY = `{"log":${printObject(OFFSETS)}}`;
const RECEIVED_LOG_BODY = `{"log":${printObject(RECEIVED_OFFSETS)}}`;

test.each([
  ["eight keys", `{"v":${printObject("h g f e d c b a")}}`, `{"v":${printObject("h g f e d c b a")}}`],
  ["integer keys", LOG_BODY, RECEIVED_LOG_BODY],
  [
    "nine keys, of which two have equal hashes",
    `{"v":${printObject("BB Aa  é 😀 a b c __proto__")}}`,
    `{"v":${printObject(" é 😀 a BB Aa b __proto__ c")}}`,
  ],
  [
    "nine fields, which are keywords",
    printObject("type msg_id term leader_id prev_log_index prev_log_term entries leader_commit a/b"),
    printObject("msg_id prev_log_term prev_log_index leader_id entries leader_commit type term a/b"),
  ],
  [
    "nested objects",
    `{"v":[1,{"w":${printObject(OFFSETS, printObject(OFFSETS))}}]}`,
    `{"v":[1,{"w":${printObject(RECEIVED_OFFSETS, printObject(RECEIVED_OFFSETS))}}]}`,
  ],
  [
    "exact numbers",
    `{"id":1.0,"v":${printObject(OFFSETS, "[9007199254740993,-0.0,0.5]")}}`,
    `{"id":1.0,"v":${printObject(RECEIVED_OFFSETS, "[9007199254740993,-0.0,0.5]")}}`,
  ],
])("a body with %s is printed, copied and shown in Maelstrom's order", (_, sent, received) => {
  const message = toMessage(readExactJson(sent));
  expect(printReceivedLine(message)).toBe(toLine(received));
  expect(JSON.stringify(copyReceivedBody(message.body))).toBe(JSON.stringify(JSON.parse(received)));
  expect(printExactJson(viewReceivedBody(message))).toBe(received);
});

test("reordering changes no value, and does not depend on the sender's order", async () => {
  const key = fc.oneof(fc.string({ minLength: 3 }), fc.nat().map(String));
  const entries = fc.uniqueArray(fc.tuple(key, fc.json({ depthSize: "medium" }).map(readExactJson)), {
    minLength: 9,
    maxLength: 100,
    selector: ([name]) => name,
  });
  await fc.assert(
    fc.property(entries, (fields) => {
      const body = { value: Object.fromEntries(fields) };
      const line = printReceivedLine(toMessage(body));
      expect(readExactJson(line)).toEqual({ id: 1, src: "n1", dest: "n0", body });
      expect(printReceivedLine(toMessage({ value: Object.fromEntries(fields.toReversed()) }))).toBe(line);
    }),
  );
});

test("a number beyond the range of a double is still printed as JSON", () => {
  expect(printReceivedLine(toMessage(readExactJson('{"v":1e999}')))).toBe(toLine('{"v":null}'));
});

test.each(["c1", "lin-kv"])("a message to %s is shown as the node sent it", (dest) => {
  expect(printExactJson(viewReceivedBody(toMessage(readExactJson(LOG_BODY), dest)))).toBe(LOG_BODY);
});

test.each([
  ["records the key order", { keyOrder: "maelstrom" } as const, RECEIVED_LOG_BODY],
  ["predates reordering", {}, LOG_BODY],
])("a trace that %s gives the input that the node had", (_, recorded, received) => {
  const header: TraceHeader = {
    kind: "run",
    version: 1,
    workload: "kafka",
    nodes: ["n0", "n1"],
    clock: "virtual",
    seed: 1,
    options: {},
    ...recorded,
  };
  const { events } = parseTrace(
    `${traceHeaderLine(header)}\n${traceLine(toMessage(readExactJson(LOG_BODY)))}`,
  );
  const messages = events.filter((event) => event.kind === "send");
  expect(messages.map(printReceivedLine)).toEqual([toLine(received)]);
  expect(messages.map(viewReceivedBody).map(printExactJson)).toEqual([received]);
});
