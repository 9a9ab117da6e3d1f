/**
 * A differential test: a server must face the same conditions whether it runs as a module or as a program.
 */

import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, readStoredText } from "../utils/glomers.ts";
import { createBothForms, expectCodeInBothForms, FORMS, run } from "../utils/server-matches-program.ts";
import { expectShown, readFindings } from "../utils/wording.ts";

test.each([
  { name: "racingCounter", code: exitCode.invalid },
  ...includeIfNightly({ name: "counter", code: exitCode.valid }),
])("$name exits with $code in both forms", ({ name, code }) =>
  expectCodeInBothForms(name, "g-counter", code),
);

test("--latency 0 still lets no requests of a module overlap", async () => {
  const { code } = await run(
    createBothForms("racingCounter"),
    "server.mjs",
    "-w g-counter --rate 200 --latency 0 --json",
  );
  expect(code).toBe(exitCode.valid);
});

test.each(["forgetsCatch", ...includeIfNightly("throwsInMicrotask", "throwsInTimer")])(
  "%s: its node logs the error and goes on, and the report names it",
  async (name) => {
    const project = createBothForms(name);
    for (const form of FORMS) {
      const { code, out, err } = await run(project, form, "-w echo --log-stderr");
      expect(code, form).toBe(exitCode.valid);
      expect(out + err, form).toMatch(/n1: .*Error/);
      expect(out + err, form).not.toMatch(/n0: .*Error/);
      expectShown(out, await readFindings(project), "error-uncaught", { nodes: ["n1"] });
    }
  },
);

test("state in the module belongs to one node, and ends with it", { tags: "nightly" }, async () => {
  const project = createBothForms("keepsValuesInModule");
  for (const form of FORMS) {
    const runWith = (...faults: readonly string[]) =>
      glomers(
        project,
        ...`test -w broadcast --module ${form} --node-count 3 --time-limit 4 --seed 1 --json`.split(" "),
        ...faults,
      );
    expect(await runWith("--test-count", "2"), form).toMatchObject({ code: exitCode.valid });
    expect(await runWith("--at", "1-3s cut n0"), form).toMatchObject({ code: exitCode.invalid });
    expect(await runWith("--at", "3-4s kill n0"), form).toMatchObject({ code: exitCode.invalid });
  }
});

test("the clock, timers and randomness work, and follow the seed", async () => {
  for (const form of FORMS) {
    const directory = createBothForms("generatesRandomIds");
    const recordTrace = async (): Promise<string> => {
      expect(await run(directory, form, "-w unique-ids"), form).toMatchObject({ code: exitCode.valid });
      return readStoredText(join(directory, "store/latest/trace.jsonl"));
    };
    const first = await recordTrace();
    expect((await recordTrace()) === first, form).toBe(true);
  }
});

test("a node replies after 6 s if the run's clients wait longer", async () => {
  const project = createBothForms("repliesAfterSixSeconds");
  for (const form of FORMS) {
    // The clients of lin-kv wait for ten times the latency.
    const args = `test -w lin-kv --module ${form} --node-count 1 --latency 700 --no-final-phase --json`;
    await glomers(project, ...args.split(" "), "--at", "0s n0 read [1 nil]");
    expect(readStoredText(join(project, "store/latest/history.edn")), form).toContain(":key-does-not-exist");
  }
});

test("with --maelstrom-compat, a restarted node does not reply to a client that has timed out", async () => {
  const project = createBothForms("echoes");
  for (const form of FORMS) {
    const args = `test -w echo --module ${form} --node-count 1 --time-limit 12 --rate 2 --seed 1 --maelstrom-compat`;
    await glomers(project, ...args.split(" "), "--at", "1-8s kill n0");
    const history = readStoredText(join(project, "store/latest/history.edn"));
    const outcomes = history.match(/:type :(ok|info), :process \d+/g)?.join("\n");
    expect(outcomes, form).toMatch(/:info.*:ok/s);
  }
});
