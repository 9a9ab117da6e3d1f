import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { Script } from "../../test/script.ts";

test("an invocation inherits its completion's client, node and request, but not its reply", () => {
  const script = new Script();
  script.operation(0, 4, "n2", "read", null, { at: 5, type: "ok", reply: { type: "read_ok" } });
  const events = script.events.map((event) =>
    event.kind === "op" && event.op.type === "invoke"
      ? { kind: event.kind, at: event.at, op: event.op }
      : event,
  );
  for (const trace of [script.events, events]) {
    const { operationEvents } = runOfEvents(trace);
    expect(operationEvents.get(0)).toMatchObject({
      client: "c4",
      node: "n2",
      request: 0,
      op: { type: "invoke" },
    });
    expect(operationEvents.get(0)).not.toHaveProperty("reply");
    expect(operationEvents.get(1)).toMatchObject({ client: "c4", node: "n2", request: 0, reply: 1 });
  }
});

test("an invocation's own fields take precedence over its completion's", () => {
  const script = new Script();
  script.operation(0, 4, "n2", "read", null, { at: 5, type: "ok" });
  const events = script.events.map((event) =>
    event.kind === "op" && event.op.type === "invoke" ? { ...event, node: "n7" } : event,
  );
  expect(runOfEvents(events).operationEvents.get(0)).toMatchObject({ client: "c4", node: "n7", request: 0 });
});

test("a message that was delivered twice has the time of its first delivery", () => {
  const script = new Script();
  const id = script.message(1, "n0", "n1", null);
  const again = { kind: "recv", at: 9_000_000, id } as const;
  expect(runOfEvents([...script.events, again]).deliveries.get(id)).toBe(2_000_000);
});

test("deliveries and drops are indexed by message, and stderr by node", () => {
  const script = new Script();
  script.message(1, "n0", "n1", null);
  script.drop(3, script.lost(2, "n0", "n1", null));
  script.log(4, "n1", "one");
  script.log(5, "n1", "two");
  const run = runOfEvents(script.events);
  expect([0, 1].map((id) => run.deliveries.get(id))).toStrictEqual([2_000_000, undefined]);
  expect([...run.drops.keys()]).toStrictEqual([1]);
  expect([...run.logs.values()].flat().map(({ line }) => line)).toStrictEqual(["one", "two"]);
});
