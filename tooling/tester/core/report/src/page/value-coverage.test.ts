import { traceValueRoutes } from "@gossip-glomers/diagnostics";
import { type Datum, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { computeCoverage } from "./value-coverage.ts";

test("a value is not missing on a node whose last read came before it", () => {
  const calls: readonly (readonly [node: string, f: string, value: Datum])[] = [
    ["n2", "read", []],
    ["n0", "broadcast", 7],
    ["n0", "read", [7]],
    ["n1", "read", []],
  ];
  const events = calls.flatMap(([node, f, value], id): TraceEvent[] => {
    const op = { time: id, process: 0, f, value };
    const body = f === "read" ? { type: f } : { type: f, message: 7 };
    return [
      { kind: "op", at: id, op: { ...op, index: 2 * id, type: "invoke" } },
      { kind: "send", at: id, id, src: "c1", dest: node, body },
      { kind: "op", at: id, client: "c1", node, request: id, op: { ...op, index: 2 * id + 1, type: "ok" } },
    ];
  });
  const run = runOfEvents(events);
  expect(computeCoverage(run, traceValueRoutes(run), ["n0", "n1", "n2"])?.values).toMatchObject([
    { value: 7, presentOn: ["n0"], missingOn: ["n1"] },
  ]);
});
