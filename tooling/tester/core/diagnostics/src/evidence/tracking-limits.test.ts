/**
 * We skip some nodes and field paths when inferring which messages carry a value. Reports must remain true
 * despite that.
 */

import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { Occurrences } from "./occurrences.ts";
import { ValueFlow } from "./value-flow.ts";

test("a value that was sent only to a node without clients does not count as never sent", () => {
  const script = new Script();
  script.operation(0, 0, "n0", "broadcast", 7, { at: 1, type: "ok" });
  script.message(2, "n0", "n2", { type: "gossip", message: 7 });
  script.operation(10, 1, "n1", "read", null, { at: 11, type: "ok", value: [] });
  const flow = ValueFlow.of(runOfEvents(script.events));
  const values = flow.writtenValues.all;

  const [dissemination] = flow.traceDisseminations(values);

  expect(dissemination?.messages.map(({ dest }) => dest)).toStrictEqual(["n2"]);
  expect(dissemination?.listsAllCarriersTo(["n1", "n2"])).toBe(false);
});

test("room that a refuted path frees goes to a new path, not to one whose start was missed", () => {
  const script = new Script();
  script.operation(0, 0, "n0", "broadcast", 7, { at: 1, type: "ok" });
  script.operation(0, 1, "n1", "read", null, { at: 1, type: "ok", value: [] });
  for (let index = 0; index < 100; index++) script.message(2, "n0", "n1", { type: `filler${index}`, n: 7 });
  script.message(4, "n0", "n1", { type: "missed", n: 7 });
  script.message(6, "n0", "n1", { type: "filler0", n: 99 });
  script.message(8, "n1", "n0", { type: "missed", n: 7 });
  script.message(10, "n1", "n0", { type: "new", n: 7 });

  const types = new Occurrences(runOfEvents(script.events)).all.map(({ path }) => path?.type);

  expect(types).not.toContain("missed");
  expect(types).toContain("new");
});
