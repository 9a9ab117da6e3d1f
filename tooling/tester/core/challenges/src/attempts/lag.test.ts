import { seconds } from "@gossip-glomers/simulator/vocabulary";
import { type Run, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { lagsBehind } from "./lag.ts";

/** A message from n0 to n1, or a line that n0 logs. */
type Step = readonly [atSeconds: number, kind: "send" | "log", text: string];

/** The main phase ends at 1 s, and the final read comes at 1.5 s. */
function createRun(steps: readonly Step[]): Run {
  const op = { type: "invoke", process: 0, f: "read", value: null, time: 0 } as const;
  const events = steps.map(([atSeconds, kind, text], id): TraceEvent => {
    const at = seconds(atSeconds);
    return kind === "log"
      ? { kind, at, node: "n0", line: text }
      : { kind, at, id, src: "n0", dest: "n1", body: { type: text } };
  });
  events.push({ kind: "op", at: seconds(1), op: { ...op, index: 0 } });
  events.push({ kind: "op", at: seconds(1.5), op: { ...op, index: 1, process: 1, final: true } });
  return runOfEvents(events.sort((a, b) => a.at - b.at));
}

const gossip: Step = [1, "send", "gossip"];
const timeout = (id: number): Step => [1, "log", `TimeoutError: no reply to message ${id}`];

it("a process lags if the nodes converge in half the time in virtual time", () => {
  expect(lagsBehind(createRun([gossip]), { run: createRun([gossip]), valid: true })).toBe(true);
});

it.each<[string, Step[], Step[], boolean]>([
  ["lags if it never gossips", [], [gossip], true],
  ["lags if it never acknowledges", [gossip], [gossip, [1, "send", "gossip_ok"]], true],
  [
    "lags if it logs another error",
    [[1, "log", "TypeError: sleep() takes no keyword arguments"]],
    [timeout(1)],
    true,
  ],
  ["does not lag if it logs the same error", [timeout(17)], [timeout(4)], false],
  ["does not lag if its first gossip is not yet due", [], [[1.9, "send", "gossip"]], false],
  ["does not lag if values take several rounds", [gossip], [gossip], false],
  ["does not lag if it lacks only a refusal", [], [[1, "send", "error"]], false],
])("if they need longer there too, a process %s", (_, process, virtual, isLagging) => {
  expect(lagsBehind(createRun(process), { run: createRun(virtual), valid: false })).toBe(isLagging);
});
