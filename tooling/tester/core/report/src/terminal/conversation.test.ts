import { countConversation } from "@gossip-glomers/diagnostics";
import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { expect, test } from "vitest";
import { describeMixedRow, renderConversation } from "./conversation.ts";
import { createStyle } from "./style.ts";

function render(valid: boolean, type = "gossip", isBrief = false): string {
  const trace = new TraceBuilder();
  trace.message(1, "n0", "n1", { type, msg_id: 1 });
  trace.message(2, "n0", "n1", { type, msg_id: 2 });
  trace.message(3, "n0", "lin-kv", { type: "cas", msg_id: 3 });
  trace.message(4, "lin-kv", "n0", { type: "error", code: 22, in_reply_to: 3 });
  trace.message(5, "n0", "lin-kv", { type: "read", msg_id: 4 });
  trace.message(6, "lin-kv", "n0", { type: "read_ok", in_reply_to: 4 });
  trace.message(7, "c1", "n0", { type: "write", msg_id: 1 });
  trace.message(8, "n0", "c1", { type: "error", code: 11, in_reply_to: 1 });
  return renderConversation({ run: trace.run(), valid, findings: [] }, createStyle(false), { isBrief }).join(
    "\n",
  );
}

test("shows only the rows in which something always or never happens", () => {
  expect(render(false).split("\n")).toEqual([
    "Message patterns in the whole run:",
    "  type    from → to      sent  answered  errors",
    "  gossip  node → node    2     none      0",
    "  cas     node → lin-kv  1     0         all, with error code 22",
    "  write   client → node  1     0         all, with error code 11",
  ]);
});

test("a valid run shows its rows too, except for clients and for messages that may expect no reply", () => {
  expect(render(true)).toContain("all, with error code 22");
  expect(render(true)).not.toMatch(/gossip|client/);
});

test("a message's type cannot add a line or a control sequence", () => {
  const text = render(false, "a\nVALID\u001b[2J");
  expect(text.split("\n")).toHaveLength(5);
  expect(text).not.toContain("\u001b");
});

test("in place of the table, one line names the requests that got no reply of any kind", () => {
  expect(render(false, "gossip", true)).toBe('Never answered: 2 "gossip" (node → node).');
  expect(render(true, "gossip", true)).toBe("");
  expect(render(false, "a\nVALID\u001b[2J", true)).not.toMatch(/\p{Cc}/u);
});

test.each([
  [false, /^Message patterns in the original run:/],
  [true, /^Never answered in the original run: 1 "gossip"/],
])("beside a shrunk run, the counts are said to be those of the original (brief: %s)", (isBrief, title) => {
  const trace = new TraceBuilder();
  trace.message(1, "n0", "n1", { type: "gossip", msg_id: 1 });
  const judged = { run: trace.run(), valid: false, findings: [] };
  expect(renderConversation(judged, createStyle(false), { isBrief, isBesideShrunkRun: true })[0]).toMatch(
    title,
  );
});

test("requests that fare differently are counted by their outcome", () => {
  const trace = new TraceBuilder();
  for (const id of [1, 2, 3]) trace.message(id, "n0", "n1", { type: "bump", msg_id: id });
  trace.message(4, "n1", "n0", { type: "bump_ok", in_reply_to: 1 });
  trace.message(5, "n1", "n0", { type: "error", code: 11, in_reply_to: 2 });
  const rows = countConversation(trace.run()).filter(({ type }) => type === "bump");
  expect(rows.map((row) => describeMixedRow(row, false))).toEqual([
    '3 "bump" messages between nodes in the whole run: 0 lost, 1 answered, 1 unanswered, 1 failed with code 11.',
  ]);
});
