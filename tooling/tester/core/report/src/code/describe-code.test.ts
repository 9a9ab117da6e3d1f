import { type LineFact, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { describeExecution, describeFact, listMessageNotes } from "./describe-code.ts";

test.each<[LineFact, string]>([
  [
    { kind: "assertion-fails", name: "step", actual: "[]interface {}", expected: "int" },
    "step is []any, not int.",
  ],
  [
    { kind: "not-decoded", name: "next_id" },
    'JSON dropped "next_id": the struct has no exported field with that name or tag.',
  ],
  [{ kind: "not-encoded", name: "serial" }, "JSON left out the field serial, which is not exported."],
  [
    { kind: "stalled", duration: 5e9 },
    "While the request waited, the loop that takes the node's messages stood here for 5.0 s.",
  ],
  [{ kind: "late-reply" }, "The reply is late: the client has given up."],
  [{ kind: "no-reply" }, "The handler ends here, and the request is never answered."],
  [{ kind: "unanswered" }, "The request is never answered."],
])("the fact %j is one sentence", (fact, text) => {
  expect(describeFact(fact)).toBe(text);
});

test("an execution that handles no message is named by its time", () => {
  expect(describeExecution({ node: "n1", message: null, at: 2.1e9 }, null)).toBe("n1 runs at 2.1 s");
});

test("a large object is quoted in Maelstrom's order only where a node received it", () => {
  const log = Object.fromEntries(Array.from({ length: 9 }, (_, offset) => [offset, 0]));
  const run = runOfEvents([
    { kind: "send", at: 0, id: 0, src: "n0", dest: "n1", body: { type: "sync", log } },
  ]);
  const listKeys = (node: string) =>
    listMessageNotes([0], node, run)[0]
      ?.text.match(/\d(?=")/g)
      ?.join("");
  expect(listKeys("n0")).toBe("012345678");
  expect(listKeys("n1")).toBe("348756102");
});
