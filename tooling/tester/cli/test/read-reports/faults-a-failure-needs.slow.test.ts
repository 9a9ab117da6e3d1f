/** After a failure in virtual time, further runs tell whether it needed its faults. */
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { describeShrunkRun } from "@gossip-glomers/report/terminal";
import { readTrace } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";
import { ANY_PHRASE, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

const LOST_MESSAGE = toPattern("▶", phrase("step-but-lost", { step: ANY_PHRASE }));

const findRootCauseStep = (out: string): string => /^▶ .*/m.exec(out)?.[0] ?? "";

async function testScript(workload: string, module: string, ...script: readonly string[]) {
  const { path } = createDirectory();
  const options = ["-w", workload, "--module", fixture(module), "--node-count", "2", "--seed", "1"];
  const { out } = await glomers(path, "test", ...options, ...script.flatMap((line) => ["--at", line]));
  return { path, out };
}

test("names the one fault that the failure needs, also when the run is checked again", async () => {
  const script = ["0-2s lose n0->n1", "3-4s pause n1", "1s n0 broadcast 1"];
  const { path, out } = await testScript("broadcast", "send-once.mjs", ...script);
  const needed = { faults: ["loss"] } as const;
  const result = toPattern(phrase("passes-without-faults", needed), phrase("faults-unofficial", needed));
  expect(out).toMatch(result);
  expect(findRootCauseStep(out)).toMatch(LOST_MESSAGE);
  expect((await glomers(path, "check", "store/latest")).out).toMatch(result);
});

test("does not call a partition unofficial, nor repeat that it is the cause", async () => {
  const { out } = await testScript("broadcast", "send-once.mjs", "0-2s cut n0", "1s n0 broadcast 1");
  expect(findRootCauseStep(out)).toMatch(LOST_MESSAGE);
  expect(out).not.toMatch(toPattern(phrase("passes-without-faults", { faults: [] })));
  expect(out).not.toMatch(toPattern(phrase("passes-without-faults", { faults: ["partition"] })));
  expect(out).not.toMatch(toPattern(phrase("faults-unofficial", { faults: ["partition"] })));
});

test.each([
  ["unique-ids", "same-id.mjs", ["1s n0 generate", "2-3s kill n0", "4s n0 generate"]],
  [
    "broadcast",
    "one-slot-outbox.mjs",
    ["1s n0 broadcast 1", "1-1.5s cut n0", "2s n0 broadcast 2", "2.05s n0 broadcast 3"],
  ],
])("tells the run without faults if that fails, too: %s", async (workload, module, script) => {
  const { path, out } = await testScript(workload, module, ...script);
  expect(out).toMatch(toPattern(phrase("fails-without-faults")));
  const { header, events } = readTrace(join(path, "store/latest/shrunk"));
  expect(out).toContain(describeShrunkRun({ header }));
  expect(events.filter((event) => event.kind === "op" && event.op.process === "nemesis")).toEqual([]);
  expect(out).not.toMatch(/[┄╳✕]/);
});
