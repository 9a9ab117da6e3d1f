import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { OwnRuns } from "./own-runs.ts";

test("a watch keeps its latest round, its latest completed one, and the runs of others", () => {
  const store = mkdtempSync(join(tmpdir(), "glomers-watch-"));
  onTestFinished(() => rmSync(store, { recursive: true }));
  mkdirSync(join(store, "other"));
  const ownRuns = new OwnRuns();
  function addRound(name: string, isCancelled: boolean): void {
    mkdirSync(join(store, name));
    ownRuns.addRound([join(store, name)], { isCancelled });
  }
  addRound("1", false);
  addRound("2", true);
  addRound("3", true);
  expect(readdirSync(store).sort()).toEqual(["1", "3", "other"]);
  addRound("4", false);
  ownRuns.addRound([], { isCancelled: false });
  expect(readdirSync(store).sort()).toEqual(["4", "other"]);
});
