import { type ExactJson, type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import { expect, it } from "vitest";
import { lagsBehind } from "./lag.ts";

type Message = readonly [atSeconds: number, type: string, values?: ExactJson];

/** The main phase ends at 1 s, and the final read comes at 11 s. All messages go from n0 to n1. */
function createRun(messages: readonly Message[]): Run {
  const op = { type: "invoke", process: 0, f: "read", value: null, time: 0 } as const;
  const sends = messages.map(
    ([atSeconds, type, values = []], id): TraceEvent => ({
      kind: "send",
      at: seconds(atSeconds),
      id,
      src: "n0",
      dest: "n1",
      body: { type, msg_id: id, values },
    }),
  );
  const events: TraceEvent[] = [
    { kind: "op", at: seconds(1), op: { ...op, index: 0 } },
    { kind: "op", at: seconds(11), op: { ...op, index: 1, process: 1, final: true } },
    ...sends,
  ];
  return runOfEvents(events.sort((a, b) => a.at - b.at));
}

const gossip = (atSeconds: number, ...values: number[]): Message => [atSeconds, "gossip", values];

it.each<[string, Message[], Message[]]>([
  ["it never gossips", [], [gossip(1, 1), gossip(2, 1, 2)]],
  ["it never acknowledges", [gossip(1, 1)], [gossip(1, 1), [1, "gossip_ok"], gossip(2, 1, 2)]],
  ["virtual time had fallen silent", [gossip(1, 1)], [gossip(1, 1)]],
  ["virtual time only repeated itself", [gossip(1, 1)], [gossip(1, 1), gossip(2, 1)]],
])("a process lags if %s", (_, process, virtual) => {
  expect(lagsBehind(createRun(process), createRun(virtual))).toBe(true);
});

it.each<[string, Message[], Message[]]>([
  ["its first gossip is not yet due", [], [gossip(5, 1)]],
  ["its first gossip is due only just in time", [], [gossip(1.9, 1)]],
  ["values take several rounds", [gossip(1, 1)], [gossip(1, 1), gossip(2, 1, 2)]],
  ["it lacks only a refusal", [], [[1, "error"], gossip(5, 1)]],
])("a process does not lag if %s", (_, process, virtual) => {
  expect(lagsBehind(createRun(process), createRun(virtual))).toBe(false);
});
