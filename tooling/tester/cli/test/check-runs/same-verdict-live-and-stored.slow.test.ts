/** The properties in `utils/same-verdict-live-and-stored.ts`, on a few runs of JavaScript in virtual time. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { describe, expect, test } from "vitest";
import { fixture, glomers, useTempDirectories, variant } from "../utils/glomers.ts";
import { JAVASCRIPT_PROGRAMS, SERVER_MODULES, testOneJudge } from "../utils/same-verdict-live-and-stored.ts";
import { toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

describe("with modules", () => {
  testOneJudge({ flag: "--module", programs: SERVER_MODULES, numRuns: 12 });
});

describe("with JavaScript programs in virtual time", () => {
  testOneJudge({ flag: "--module", programs: JAVASCRIPT_PROGRAMS, numRuns: 4 });
});

test("an experiment keeps the invariants, and so blames no innocent fault", async () => {
  const { path } = createDirectory();
  writeFileSync(
    join(path, "invariants.mjs"),
    `export default { "no traffic between nodes": () => ({ kind, message }) => {
      if (kind === "send" && message.src === "n0" && message.dest === "n1") return { text: "Traffic.", messages: [message] };
    } };`,
  );
  const program = ["-w", "broadcast", "--module", fixture("send-once.mjs"), "--invariants", "invariants.mjs"];
  const options = ["--node-count", "2", "--time-limit", "5", "--duplicate", "0.1", "--seed", "1"];
  // The screen would show a shrunk run, which has no fault left.
  const { out } = await glomers(path, "test", ...program, ...options, "--verbose");
  expect(out).toMatch(toPattern(phrase("fails-without-faults")));
});

test("check rejects a workload that lacks the stored run's operations, and accepts one that has them", async () => {
  const { path } = createDirectory();
  await glomers(
    path,
    "test",
    "-w",
    "g-counter",
    "--module",
    variant("g-counter"),
    "--time-limit",
    "2",
    "--seed",
    "1",
  );
  const other = await glomers(path, "check", "-w", "echo", "store/latest");
  expect([other.code, other.err]).toEqual([254, expect.stringContaining("clients of echo do not")]);
  expect((await glomers(path, "check", "-w", "pn-counter", "store/latest")).out).toMatch(
    /^VALID +pn-counter/,
  );
});
