import type { ThreadWait } from "@gossip-glomers/history";
import { expect, it } from "vitest";
import { hasHungHandler } from "./hung-handlers.ts";
import { TraceBuilder } from "./trace-builder.fixture.ts";

interface Scenario {
  readonly sender?: string;
  readonly on?: ThreadWait["on"];
  readonly isAtRest?: boolean;
  readonly waitSeconds?: number;
  readonly seqKv?: "oldest";
  readonly slowMs?: ReadonlyMap<string, number>;
  readonly addEvents?: (trace: TraceBuilder) => unknown;
}

const END_SECONDS = 20;
const SOURCE = { file: "src/main.rs", line: 20, text: "let logs = LOGS.lock().unwrap();" };

/** n0's handler of a `send` still waits when the run ends. */
function judge(scenario: Scenario): boolean {
  const { sender = "c1", on = "mutex", waitSeconds = 19, seqKv = "wrapping", slowMs = new Map() } = scenario;
  const trace = new TraceBuilder();
  const message = trace.message(1, sender, "n0", { type: "send", msg_id: 7 });
  scenario.addEvents?.(trace);
  const age = waitSeconds * 1e9;
  const wait = { on, callee: "", age, source: SOURCE };
  trace.fault(END_SECONDS, "n0", {
    fault: "blocked-handler",
    handlers: [{ message, age }],
    wait,
    holder: null,
    isAtRest: scenario.isAtRest ?? true,
  });
  return hasHungHandler(trace.run(), { seqKv, slowMs });
}

it("finds a client's request that waits for a lock until the end of a run without faults", () => {
  expect(judge({})).toBe(true);
});

it("finds it although the node has had replies to its own requests", () => {
  function addEvents(trace: TraceBuilder): void {
    trace.message(19, "n0", "lin-kv", { type: "read", msg_id: 1 });
    trace.message(19, "lin-kv", "n0", { type: "read_ok", in_reply_to: 1 });
  }
  expect(judge({ addEvents })).toBe(true);
});

it("finds a deadlock between nodes that wait for each other's replies", () => {
  function addEvents(trace: TraceBuilder): void {
    trace.message(1, "n1", "n0", { type: "forward", msg_id: 1 });
    const message = trace.message(1, "n0", "n1", { type: "forward", msg_id: 1 });
    const age = 19e9;
    trace.fault(END_SECONDS, "n1", {
      fault: "blocked-handler",
      handlers: [{ message, age }],
      wait: { on: "mutex", callee: "", age, source: SOURCE },
      holder: null,
      isAtRest: true,
    });
  }
  expect(judge({ addEvents })).toBe(true);
});

it.each<[string, Scenario]>([
  ["is on a node with a timer, which may wake the holder", { isAtRest: false }],
  [
    "is on a node that awaits a service's reply",
    { addEvents: (trace) => trace.message(END_SECONDS, "n0", "lin-kv", { type: "cas", msg_id: 1 }) },
  ],
  [
    "is on a node that awaits the reply of a peer which may be at work",
    { addEvents: (trace) => trace.message(1, "n0", "n1", { type: "forward", msg_id: 1 }) },
  ],
  [
    "has replied",
    { addEvents: (trace) => trace.message(1, "n0", "c1", { type: "send_ok", in_reply_to: 7 }) },
  ],
  ["has waited for less than a client does", { waitSeconds: 4 }],
  ["serves another node", { sender: "n1" }],
  ["waits for a channel", { on: "receive" }],
  ["has met a partition", { addEvents: (trace) => trace.partition(0.5, { n0: ["n1"] }).heal(2) }],
  ["is on a slow node", { slowMs: new Map([["n0", 50]]) }],
  ["may be waiting for a stale seq-kv", { seqKv: "oldest" }],
  [
    "may be waiting for a loop that virtual time has slowed",
    {
      addEvents: (trace) =>
        trace.fault(1, "n0", { fault: "unsupported", action: "polls", advice: "", isProbe: false }),
    },
  ],
])("does not accuse a handler that %s", (_, scenario) => {
  expect(judge(scenario)).toBe(false);
});
