import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gradeRun, type MetricName, PARTS } from "@gossip-glomers/challenges";
import { type InputSnapshot, snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import type { PartSummary } from "@gossip-glomers/report/terminal";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { createTempDirectory } from "../../test/utils/glomers.ts";
import { classifyPasses, listFailures, listPasses, recordResults } from "./passed-parts.ts";
import { createStoredLookup } from "./stored-baseline.ts";

let root: ReturnType<typeof createTempDirectory>;
beforeEach(() => {
  root = createTempDirectory();
});
afterEach(() => root.remove());

function createResult(id: string, outcome: "passed" | "failed", msgsPerOp = 0): PartSummary {
  const part = PARTS.find((part) => part.id === id);
  if (part === undefined) throw new Error(`no part ${id}`);
  const measures = new Map<MetricName, number>([["msgs/op", msgsPerOp]]);
  const screen = { shortfalls: [], notes: [] };
  return { part, outcome, measures, judgement: gradeRun(part, true, measures), tookMs: 1, notes: [], screen };
}

/** A user's folder, with a program and a store. */
function createFolder(name: string) {
  const directory = join(root.path, name);
  const store = join(directory, "store");
  mkdirSync(store, { recursive: true });
  async function edit(source: string, args: readonly string[] = []): Promise<InputSnapshot> {
    const path = join(directory, "node.py");
    writeFileSync(path, `#!/usr/bin/env python3\n# ${source}\n`, { mode: 0o755 });
    const context = { directory, env: {}, version: "1.0.0" };
    const snapshot = await snapshotInputs({ kind: "bin", file: "node.py", args }, store, context);
    if (snapshot === null) throw new Error(`no ${path}`);
    return snapshot;
  }
  return { store, edit };
}

const listPassedParts = (snapshot: InputSnapshot) => classifyPasses(listPasses(snapshot.scope), snapshot);
const lookUp5b = (snapshot: InputSnapshot) => createStoredLookup(snapshot)("5b");

describe("a pass", () => {
  it("counts only while the code is the one that passed", async () => {
    const { edit } = createFolder("broadcast");
    recordResults(await edit("retries"), [createResult("3c", "passed")]);
    const edited = await edit("batches");
    recordResults(edited, [createResult("3e", "passed")]);
    expect(listPassedParts(edited)).toEqual({ current: ["3e"], outdated: ["3c"] });
    expect(listPassedParts(await edit("retries"))).toEqual({ current: ["3c"], outdated: ["3e"] });
  });

  it("is undone by a failure of the same code with the same arguments", async () => {
    const { edit } = createFolder("broadcast");
    const version = await edit("races");
    recordResults(version, [createResult("3d", "passed")]);
    recordResults(await edit("races", ["--frugal"]), [createResult("3d", "failed")]);
    expect(listPassedParts(version).current).toEqual(["3d"]);
    recordResults(version, [createResult("3d", "failed")]);
    expect(listPassedParts(version)).toEqual({ current: [], outdated: [] });
  });

  it.each([["3a"], [{ row: "3a", code: "0b14", digestMethod: "code-files" }]])(
    "of unknown code is kept, and is current only once the part passes again: %j",
    async (pass) => {
      const { store, edit } = createFolder("broadcast");
      writeFileSync(join(store, "passed.json"), JSON.stringify({ "../node.py": [pass] }));
      const version = await edit("retries");
      recordResults(version, [createResult("3a", "failed"), createResult("3b", "passed")]);
      expect(listPassedParts(version)).toEqual({ current: ["3b"], outdated: ["3a"] });
      recordResults(version, [createResult("3a", "passed")]);
      expect(listPassedParts(version)).toEqual({ current: ["3a", "3b"], outdated: [] });
    },
  );
});

it("a failure counts for its own arguments until the part passes, and is never taken for a pass", async () => {
  const { edit } = createFolder("broadcast");
  const version = await edit("sends once");
  const listFailedParts = () => listFailures(version.scope).map(({ row }) => row);
  recordResults(version, [createResult("3b", "passed"), createResult("3c", "failed")]);
  expect(listFailedParts()).toEqual(["3c"]);
  expect(listPassedParts(version)).toEqual({ current: ["3b"], outdated: [] });
  recordResults(await edit("retries"), [createResult("3c", "passed")]);
  recordResults(await edit("retries", ["--frugal"]), [createResult("3d", "failed")]);
  expect(listFailedParts()).toEqual([]);
});

describe("the 5b to compare with", () => {
  it("is the folder's costliest, also after the improved code has passed 5b again", async () => {
    const { edit } = createFolder("kafka");
    recordResults(await edit("lin-kv"), [createResult("5b", "passed", 9)]);
    recordResults(await edit("cache"), [createResult("5b", "passed", 5)]);
    const improved = await edit("leader");
    recordResults(improved, [createResult("5b", "passed", 1)]);
    expect(lookUp5b(improved)).toEqual({
      metrics: new Map([["msgs/op", 9]]),
      name: "your 5b solution",
      isSameProgram: false,
    });
  });

  it("may be a pass whose digest is from another hash method", async () => {
    const { store, edit } = createFolder("kafka");
    const pass = { row: "5b", code: "0b14", args: [], msgsPerOp: 9 };
    writeFileSync(join(store, "passed.json"), JSON.stringify({ "../node.py": [pass] }));
    expect(lookUp5b(await edit("leader"))).toMatchObject({ metrics: new Map([["msgs/op", 9]]) });
  });

  it("may be in a sibling folder, and a copy of its code is recognised", async () => {
    const sibling = createFolder("5b");
    const { edit } = createFolder("5c");
    expect(lookUp5b(await edit("leader"))).toMatch(/^run 5b first/);
    recordResults(await sibling.edit("lin-kv"), [createResult("5b", "passed", 9)]);
    expect(lookUp5b(await edit("leader"))).toMatchObject({
      name: "an earlier 5b run of ../5b/node.py",
      isSameProgram: false,
    });
    expect(lookUp5b(await edit("lin-kv"))).toMatchObject({ isSameProgram: true });
  });
});
