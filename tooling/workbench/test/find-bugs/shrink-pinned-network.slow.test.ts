/** The shrinker pins the network, so that an edit does not change the fates of other messages. */
import { parseTestArguments } from "@gossip-glomers/engine";
import { involvesClient, type Run } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { resolveSubject } from "../../src/program/resolve-subject.ts";
import { runTest } from "../../src/run/run-test.ts";
import { createBuiltInTest } from "../../src/run/test.ts";
import { getScript, withScript } from "../../src/shrink/changes.ts";
import { getRun } from "../../src/shrink/extract-script.ts";
import { pinNetwork } from "../../src/shrink/pin-network.ts";
import { fixture } from "../utils/glomers.ts";

/** Describes when each message between nodes was sent after the first second, and when it arrived. */
function listLaterFates(run: Run): readonly string[] {
  const later = [...run.messages.values()].filter((message) => !involvesClient(message) && message.at > 1e9);
  return later.map(({ id, src, dest, at }) => `${src} ${dest} ${at} ${run.deliveries.get(id) ?? "lost"}`);
}

test("on a pinned network, removing an operation leaves the fates of later messages as they were", async () => {
  const lines = [1, 2, 3, 4, 5].map((second) => `${second}s n0 broadcast ${second}`);
  const original = parseTestArguments([
    ...["-w", "broadcast", "--module", fixture("send-once.mjs"), "--node-count", "2"],
    ...["--latency", "50", "--latency-dist", "uniform", "--loss", "0.3"],
    ...[...lines, "6s n0 read"].flatMap((line) => ["--at", line]),
  ]);
  const subject = await resolveSubject(original.subject, process.cwd());
  const run = async (options: typeof original): Promise<Run> =>
    getRun((await runTest(createBuiltInTest(subject, options, 1))).outcome);
  const runWithoutFirst = (options: typeof original): Promise<Run> => {
    const { faults, operations } = getScript(options);
    return run(withScript(options, { faults, operations: operations.slice(1) }));
  };

  const whole = await run(original);
  expect(listLaterFates(await runWithoutFirst(original))).not.toEqual(listLaterFates(whole));
  expect(listLaterFates(await runWithoutFirst(pinNetwork(whole, original)))).toEqual(listLaterFates(whole));
});
