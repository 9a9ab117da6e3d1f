/**
 * Tests the verdicts of `glomers maelstrom challenges` with a fake Maelstrom. On a busy machine, the command
 * gives no verdict.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { expect, it } from "vitest";
import { glomersWithEnv, repeatWhileBusy } from "../utils/glomers.ts";
import { createWorkspace, replayEnv } from "../utils/maelstrom-challenges.ts";
import { ANY_NUMBER, ANY_TIME, regex } from "../utils/wording.ts";

it("reports verdicts, metrics and our findings, in the terminal and in files", async () => {
  const { path } = createWorkspace();
  const env = replayEnv({ echo: "echo/012", "unique-ids": "unique-ids/004" });
  const outputOptions = ["--json", "out/results.json", "--summary", "out/summary.md"];
  // This command exits with 2 only if the machine was too busy for a part.
  const { code, out, err } = await repeatWhileBusy(
    () => glomersWithEnv(env, path, "maelstrom", "challenges", "1", "2", ...outputOptions),
    (result) => result.code === 2,
  );
  expect([code, err]).toEqual([1, ""]);
  expect(out).toMatch(
    /✓ 1 {5}[\d.]+ s {3}passed {3}store\/maelstrom\/1\/store\/echo\/\S+\n.* {2}warning: n0 sent nothing more after 1\./s,
  );
  expect(out).toMatch(/✗ 2 {5}[\d.]+ s {3}incorrect behaviour/);
  expect(out).toContain("INVALID  Maelstrom's verdict is invalid (exit code 1).");
  const headline = phrase("never-succeeded", { type: "generate", attemptCount: ANY_NUMBER });
  expect(out).toMatch(regex`INVALID {2}${headline}`);
  expect(out).toContain("Output   store/maelstrom/2/output.log");
  expect(out).toContain("1 part passed, 1 failed.");
  for (const row of ["1", "2"]) {
    const folder = join(path, "store/maelstrom", row);
    expect(readFileSync(join(folder, "output.log"), "utf8")).toContain("Command line:\nlein run test -w ");
    expect(existsSync(join(folder, "store/latest/results.edn"))).toBe(true);
  }
  expect(JSON.parse(readFileSync(join(path, "out/results.json"), "utf8"))).toMatchObject({
    rows: [
      {
        id: "1",
        outcome: "passed",
        shortfalls: [],
        notes: [
          expect.stringMatching(regex`^warning: ${phrase("fell-silent", { node: "n0", since: ANY_TIME })}`),
        ],
      },
      {
        id: "2",
        outcome: "failed",
        shortfalls: expect.arrayContaining(["invalid"]),
        measures: { "server messages": 0 },
      },
    ],
    summary: "1 row passed, 1 failed.",
  });
  const markdown = readFileSync(join(path, "out/summary.md"), "utf8");
  expect(markdown).toMatch(
    /^### Gossip Glomers on Maelstrom\n\n\| part \| what \|.*\n\| --- \|.*\n\| 1 \| echo \| valid \| valid \| msgs\/op 0<br>warning: n0 sent .* \| passed \|/,
  );
  expect(markdown).toContain("valid, available, server messages ≤ 0");
  expect(markdown).toMatch(/^\| 1 \| echo \|.*\| packages\/echo\/\S+ \|$/m);
  expect(readdirSync(join(path, "out")).sort()).toEqual(["results.json", "summary.md"]);
});
