import type { NodeFault, TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { NodeRecorder } from "./node-recorder.ts";

const notJson: NodeFault = { fault: "not-json", line: "debug", reason: "it is not" };
const exited: NodeFault = { fault: "exited", code: 0, signal: null, stdout: [], stderr: [] };
const repeated: NodeFault = { fault: "repeated", of: "not-json", count: 17 };

function setUp() {
  const trace: TraceEvent[] = [];
  const recorder = new NodeRecorder(new VirtualClock(), { write: (event) => void trace.push(event) });
  return {
    recorder,
    trace,
    listFaults: () => recorder.faults.map(({ node, fault }) => `${node} ${fault.fault}`),
  };
}

test("waitForExit resolves whether it is called before or after the exit", async () => {
  const { recorder } = setUp();
  const awaited = recorder.waitForExit("n0");
  recorder.fault("n0", notJson);
  recorder.fault("n0", exited);
  await expect(awaited).resolves.toBe(exited);
  await expect(recorder.waitForExit("n0")).resolves.toBe(exited);
});

test("after close, records only exits and the repeat counts of earlier faults", () => {
  const { recorder, listFaults, trace } = setUp();
  recorder.fault("n0", notJson);
  recorder.close();
  recorder.log("n0", "terminating");
  recorder.fault("n0", notJson);
  recorder.fault("n0", repeated);
  recorder.fault("n1", repeated);
  recorder.fault("n1", exited);
  expect(listFaults()).toEqual(["n0 not-json", "n0 repeated", "n1 exited"]);
  expect(trace).toHaveLength(3);
});
