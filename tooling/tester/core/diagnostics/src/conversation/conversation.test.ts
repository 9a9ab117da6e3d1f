import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { countConversation, listRegularities } from "./conversation.ts";

function count(write: (script: Script) => void) {
  const script = new Script();
  write(script);
  const rows = countConversation(runOfEvents(script.events));
  return rows.map((row) => ({ ...row, regularities: listRegularities(row) }));
}

test("a request that arrives and gets no reply is never answered, unless it asks for none", () => {
  const rows = count((script) => {
    script.message(1, "n0", "n1", { type: "gossip", msg_id: 1 });
    script.message(2, "n1", "n0", { type: "gossip", msg_id: 1 });
    script.message(3, "n0", "lin-kv", { type: "write" });
  });
  expect(rows).toMatchObject([
    { type: "gossip", from: "node", to: "node", sent: 2, answered: 0, regularities: ["never-answered"] },
    { type: "write", awaited: 0, regularities: [] },
  ]);
});

test("nothing is said of answers if the nodes may acknowledge without in_reply_to", () => {
  const rows = count((script) => {
    script.message(1, "n0", "n1", { type: "bump", msg_id: 1 });
    script.message(3, "n1", "n0", { type: "bump_ok", msg_id: 1 });
  });
  expect(rows).toMatchObject([
    { type: "bump", awaited: 0, regularities: [] },
    { type: "bump_ok", awaited: 0, regularities: [] },
  ]);
});

test("refusals are counted by code, and a reply awaits no reply of its own", () => {
  const [cas, errors] = count((script) => {
    for (const [id, code] of [22, 20, 22].entries()) {
      script.message(10 * id, "n0", "lin-kv", { type: "cas", msg_id: id });
      script.message(10 * id + 2, "lin-kv", "n0", { type: "error", code, in_reply_to: id, msg_id: id });
    }
  });
  expect(cas).toMatchObject({ to: "lin-kv", regularities: ["always-refused"] });
  expect(Object.fromEntries(cas?.refused ?? [])).toEqual({ 20: 1, 22: 2 });
  expect(errors).toMatchObject({ from: "lin-kv", awaited: 0, regularities: [] });
});

test("a client's request is answered if another node replies", () => {
  const [read] = count((script) => {
    script.message(1, "c1", "n0", { type: "read", msg_id: 4 });
    script.message(3, "n1", "c1", { type: "read_ok", in_reply_to: 4 });
  });
  expect(read).toMatchObject({ from: "client", answered: 1, regularities: [] });
});

test("a lost request is not held against its receiver, and a duplicate counts once", () => {
  const send = (id: number, type: string) =>
    ({ kind: "send", at: 0, id, src: "n0", dest: "lin-kv", body: { type, msg_id: id } }) as const;
  const rows = countConversation(
    runOfEvents([
      send(0, "lost"),
      { kind: "drop", at: 1, id: 0, reason: "loss" },
      send(1, "twice"),
      { kind: "recv", at: 2, id: 1 },
      { kind: "recv", at: 3, id: 1 },
    ]),
  );
  expect(rows).toMatchObject([
    { lost: 1, awaited: 0 },
    { sent: 1, repeated: 1, awaited: 1 },
  ]);
  expect(rows.map(listRegularities)).toEqual([["always-lost"], ["always-repeated", "never-answered"]]);
});
