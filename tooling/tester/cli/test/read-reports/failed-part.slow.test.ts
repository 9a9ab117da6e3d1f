/** A stored run records which part failed, and why. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readTitle } from "@gossip-glomers/report/html";
import { expect, it } from "vitest";
import { runPart } from "../utils/failed-part.ts";
import { glomers } from "../utils/glomers.ts";

it("the part adds row to check --json and decides its summary, and a damaged file changes nothing else", async () => {
  const { directory } = await runPart("6b", "waits-for-service");
  const readJson = async () => JSON.parse((await glomers(directory, "check", "store/latest", "--json")).out);
  const { row: part, summary, ...fields } = await readJson();
  const ofRun = { ...fields, summary: expect.objectContaining({ outcome: "valid", part: null }) };
  expect(summary.outcome).toBe("failed");
  expect(ofRun.valid).toBe(true);
  expect(part).toMatchObject({
    challenge: "6b",
    run: "no services",
    outcome: "failed",
    finding: { kind: "disqualified" },
  });

  const file = join(directory, "store/latest/row.json");
  writeFileSync(file, JSON.stringify({ ...part, finding: { kind: "disqualified" } }));
  expect(await readJson()).toEqual(ofRun);
  rmSync(file);
  expect(await readJson()).toEqual(ofRun);
});

it("an invalid run keeps its own headline, and names its part", async () => {
  const { directory } = await runPart("3a", "unwritten");
  const { code, out } = await glomers(directory, "check", "store/latest");
  expect(out).toMatch(/^INVALID .*^Part [^\n]*\b3a\b[^\n]*failed/ms);
  expect(out).toMatch(/\(operation \d+, .*^Numbers .*history\.edn/ms);
  expect(code).toBe(1);
  const page = readFileSync(join(directory, "store/latest/page.html"), "utf8");
  expect(readTitle(page)).toMatch(/^Challenge 3a failed: \w/);
});
