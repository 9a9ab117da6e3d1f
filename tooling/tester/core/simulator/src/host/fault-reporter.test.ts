import type { NodeFault } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { seconds } from "../vocabulary.ts";
import { FaultReporter } from "./fault-reporter.ts";

const notJson = (index: number): NodeFault => ({
  fault: "not-json",
  line: `line ${index}`,
  reason: "no JSON",
});
const unknownAddress: NodeFault = { fault: "unknown-address", line: "{}", address: "n9" };
const trailingText: NodeFault = { fault: "trailing-text", line: "{} {}", text: "{}" };

/** @param muteOnFault - as in Maelstrom, ignore all of a node's output after certain faults */
function setUp({ muteOnFault = false } = {}) {
  const reported: NodeFault[] = [];
  const events = { log: () => {}, fault: (_: string, fault: NodeFault) => reported.push(fault) };
  return { reported, reporter: new FaultReporter("n0", events, muteOnFault) };
}

test("reports the first five faults of a kind, and the number of further ones at the end", () => {
  const { reported, reporter } = setUp();
  for (let index = 0; index < 12; index++) reporter.report(notJson(index));
  reporter.report(unknownAddress);
  expect(reported).toEqual([...[0, 1, 2, 3, 4].map(notJson), unknownAddress]);
  reporter.finish();
  reporter.finish();
  expect(reported.slice(6)).toEqual([{ fault: "repeated", of: "not-json", count: 7 }]);
});

test("mutes only with muteOnFault, and only after a fault that mutes a node in Maelstrom", () => {
  const { reporter } = setUp({ muteOnFault: true });
  reporter.report(trailingText);
  expect(reporter.isMuted).toBe(false);
  reporter.report(unknownAddress);
  expect(reporter.isMuted).toBe(true);

  const lenient = setUp().reporter;
  lenient.report(unknownAddress);
  expect(lenient.isMuted).toBe(false);
});

test("tolerates late replies for 5 s after a pause, and no longer", async () => {
  const { reported, reporter } = setUp({ muteOnFault: true });
  const clock = new VirtualClock();
  const late: NodeFault = { fault: "late-reply", line: "{}", client: "c1", request: 1 };
  const advanceSeconds = (count: number) =>
    clock.run(new Promise<void>((resolve) => clock.schedule(clock.now() + seconds(count), resolve)));
  reporter.tolerateLateReplies(clock);
  await advanceSeconds(5);
  reporter.report(late);
  expect([reported, reporter.isMuted]).toEqual([[], false]);
  await advanceSeconds(0.1);
  reporter.report(late);
  expect([reported, reporter.isMuted]).toEqual([[late], true]);
});
