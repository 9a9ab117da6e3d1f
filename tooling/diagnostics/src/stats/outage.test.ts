import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder, summarize } from "../../test/run-builder.ts";

const TEMPORARILY_UNAVAILABLE = 11;
const PRECONDITION_FAILED = 22;

function write(run: RunBuilder): void {
  run.reply(run.callRegister("n0", { type: "write", key: 0, value: 1 }), { type: "write_ok" });
}

/** After one success and one heartbeat, n0 rejects 30 writes. Each call adds 1 ms to the interval. */
function rejectWrites({ code = TEMPORARILY_UNAVAILABLE, intervalMs = 199 } = {}): RunBuilder {
  const run = new RunBuilder();
  write(run);
  run.send("n0", "n1", { type: "heartbeat" });
  for (let attempt = 0; attempt < 30; attempt++) {
    const call = run.wait(intervalMs).callRegister("n0", { type: "write", key: 0, value: 2 });
    const outcome = { type: "fail", error: [keyword("temporarily-unavailable"), "no leader"] } as const;
    run.reply(call, { type: "error", code, text: "no leader" }, outcome);
  }
  return run;
}

function diagnose(run: RunBuilder): readonly string[] {
  return summarize(run.diagnose((history) => checkLinearizableByKey(history)));
}

test("a cluster that rejects every request until the end gets a warning", () => {
  expect(diagnose(rejectWrites())).toEqual([
    "warning outage: The last 30 replies, over 5.8 s, were all errors, with no fault injected. " +
      'The last was "no leader". In that time the nodes sent nothing but these replies. ' +
      "Do the timers for heartbeats and elections still run?",
  ]);
});

test("a short outage gets no warning", () => {
  expect(diagnose(rejectWrites({ intervalMs: 50 }))).toEqual([]);
});

test("an outage that ends gets no warning", () => {
  const run = rejectWrites();
  write(run);
  expect(diagnose(run)).toEqual([]);
});

test("failed preconditions are no outage", () => {
  expect(diagnose(rejectWrites({ code: PRECONDITION_FAILED }))).toEqual([]);
});

test("an outage after a lost message gets no warning", () => {
  const run = rejectWrites();
  run.drop(run.sendInFlight("n0", "n1", { type: "heartbeat" }));
  expect(diagnose(run)).toEqual([]);
});
