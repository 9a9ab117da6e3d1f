/** Runs the commands with a workload file, in folders without node_modules. */

import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { exampleNames } from "@gossip-glomers/engine";
import { describe, expect, onTestFinished, test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { createServer } from "../fixtures/lock-server.mjs";
import { fixture, glomers, glomersInChild, spawnGlomers, useTempDirectories } from "../utils/glomers.ts";
import { toPattern } from "../utils/wording.ts";
import lock from "./workloads/lock.ts";

const createDirectory = useTempDirectories();
const SERVER = ["-w", "./lock.ts", "--module", fixture("lock-server.mjs")];
const BUG = ["--", "--bug", "read-then-write"];
const CONTENDED = [
  "--node-count",
  "2",
  "--latency",
  "50",
  "--rate",
  "50",
  "--time-limit",
  "3",
  "--seed",
  "1",
];

function copyLockWorkload(): string {
  const { path } = createDirectory();
  copyFileSync(new URL("workloads/lock.ts", import.meta.url), join(path, "lock.ts"));
  return path;
}

/** Returns the project of a failed run, and the headline of its report. */
async function createFailedRun(): Promise<{ readonly path: string; readonly headline: string }> {
  const path = copyLockWorkload();
  const { code, out } = await glomers(path, "test", ...SERVER, ...CONTENDED, ...BUG);
  expect(code).toBe(1);
  return { path, headline: /^INVALID .*/m.exec(out)?.[0] ?? expect.unreachable(out) };
}

function findAgain(out: string): readonly string[] {
  return [...(/^Again +\S*glomers (.*)$/m.exec(out)?.[1] ?? "").matchAll(/'([^']*)'|(\S+)/g)].map(
    ([, quoted, word]) => quoted ?? word ?? "",
  );
}

test("the built command passes a correct node under faults", async () => {
  const faults = ["--nemesis", "partition", "--faults", "pause", "--nemesis-interval", "1"];
  const { code, out } = await glomersInChild(
    {},
    copyLockWorkload(),
    "test",
    ...SERVER,
    ...CONTENDED,
    ...faults,
  );
  expect(out).toMatch(/^VALID +lock\D+2\b/);
  expect(code).toBe(0);
});

test.each([
  [
    "lock.cjs",
    (source: string) =>
      source
        .replace(/import (.*) from (.*);/, "const $1 = require($2);")
        .replace("export default", "module.exports ="),
  ],
  ...includeIfNightly(["lock.mjs", (source: string) => source]),
])("%s is loaded as JavaScript", async (file, convert) => {
  const path = copyLockWorkload();
  const source = readFileSync(join(path, "lock.ts"), "utf8").replace(" as number | null", "");
  writeFileSync(join(path, file), convert(source));
  expect((await glomers(path, "test", ...SERVER, ...CONTENDED, "-w", file)).code).toBe(0);
});

test("failures groups the runs of one model by the operation that was wrong, and not by its values", async () => {
  const path = copyLockWorkload();
  const source = readFileSync(join(path, "lock.ts"), "utf8");
  // Each of these models contradicts the correct server in one way.
  const models = [
    source.replace('{ error: "locked" }', "{ state: holder }"),
    source.replace("{ state: null }", '{ error: "not-owner" }'),
  ];
  const size = ["--node-counts", "2", "--time-limit", "2"];
  for (const model of models) {
    writeFileSync(join(path, "lock.ts"), model);
    await glomers(path, "sweep", ...SERVER, "--seeds", "2", ...size, "--budget", "0", "--jobs", "1");
  }
  const { out } = await glomers(path, "failures");
  expect(out.match(/^### .*/gm)?.toSorted()).toEqual([
    expect.stringMatching(/^### lock: not-linearizable\b.* acquire .* locked\b/),
    expect.stringMatching(/^### lock: not-linearizable\b.* release /),
  ]);
});

test("sweep finds the bug, and shrinks it to a run that fails until the bug is fixed", {
  tags: "nightly",
}, async () => {
  const path = copyLockWorkload();
  const search = ["--node-counts", "2", "--time-limit", "3", "--max-failures", "1", "--budget", "3600"];
  const { code, out } = await glomers(path, "sweep", ...SERVER, ...search, ...BUG);
  expect(code).toBe(1);
  const again = findAgain(out.slice(out.lastIndexOf("\nAgain")));
  expect(again.slice(0, 3)).toEqual(["test", "-w", "./lock.ts"]);
  expect(again.join(" ")).toMatch(/ --(at|script) /);
  expect((await glomers(path, ...again)).code).toBe(1);
  expect((await glomers(path, ...again.slice(0, again.indexOf("--")))).code).toBe(0);
});

test("explore finds the bug with its default operations", async () => {
  expect((await glomers(copyLockWorkload(), "explore", ...SERVER, "--losses", "0", ...BUG)).code).toBe(1);
});

test("explore finds no bug in the correct node", { tags: "nightly" }, async () => {
  expect((await glomers(copyLockWorkload(), "explore", ...SERVER, "--losses", "0")).code).toBe(0);
});

test("a whole program is swept in worker threads, which load the file themselves", async () => {
  const sweep = [
    "sweep",
    "-w",
    "./lock.ts",
    "--module",
    fixture("local-locks.mjs"),
    "--seeds",
    "4",
    "--budget",
    "0",
  ];
  expect((await glomers(copyLockWorkload(), ...sweep, "--node-counts", "1")).code).toBe(0);
  expect((await glomers(copyLockWorkload(), ...sweep, "--node-counts", "2")).code).toBe(1);
});

test("--watch tests again when the workload changes, and outlives a mistake in it", {
  tags: "nightly",
}, async () => {
  const path = copyLockWorkload();
  const watch = spawnGlomers(path, ["test", ...SERVER, "--time-limit", "1", "--watch"]);
  onTestFinished(() => watch.kill("SIGKILL"));
  await watch.waitForOutput("Ctrl-C");
  const source = readFileSync(join(path, "lock.ts"), "utf8");
  writeFileSync(join(path, "lock.ts"), `${source} (`);
  await watch.waitForOutput(toPattern("Ctrl-C", "Ctrl-C"));
  writeFileSync(join(path, "lock.ts"), source.replace('"lock"', '"renamed"'));
  await watch.waitForOutput(/^VALID +renamed /m);
  watch.kill("SIGINT");
  expect((await watch.finished).err).toMatch(/^lock\.ts:\d+: /m);
});

test("simulate takes the workload itself", async () => {
  const options = { workload: lock, nodes: 2, latency: 50, rate: 50, timeLimit: 2, seeds: 3 };
  await simulate(createServer({ bug: "none" }), options);
  await expect(simulate(createServer({ bug: "read-then-write" }), options)).rejects.toThrow("seeds: [1]");
});

describe("a stored run", () => {
  const STORED_VERDICT = toPattern(phrase("stored-verdict"));

  test("shows its stored verdict and explanation, and its workload's file is not run", async () => {
    const { path, headline } = await createFailedRun();
    writeFileSync(
      join(path, "lock.ts"),
      `require("node:fs").writeFileSync(${JSON.stringify(join(path, "ran"))}, "");`,
    );

    const checked = await glomers(path, "check", "store/latest");
    expect(checked.out).toContain(headline);
    expect(checked.out).toMatch(STORED_VERDICT);
    expect(checked.code).toBe(1);

    rmSync(join(path, "store/latest/page.html"));
    expect((await glomers(path, "open")).code).toBe(0);
    expect(readFileSync(join(path, "store/latest/page.html"), "utf8")).toMatch(STORED_VERDICT);

    for (const command of ["shrink", "debug"]) {
      const { code, err } = await glomers(path, command, "store/latest");
      expect(err).toMatch(/ \.\/lock\.ts\b.* -w/);
      expect(code).toBe(254);
    }
    expect(existsSync(join(path, "ran"))).toBe(false);
  });

  test("shows the stored text of phrases that this release lacks", async () => {
    const { path } = await createFailedRun();
    const file = join(path, "store/latest/findings.json");
    const [finding] = JSON.parse(readFileSync(file, "utf8"));
    const { story } = finding;
    const deleted = { id: "deleted-phrase", params: {} };
    Object.assign(story, { because: "An old cause.", quotes: ["An old quote."] });
    Object.assign(story.phrases, { because: [deleted], quotes: [deleted] });
    Object.assign(story.steps.at(-1), { sentence: "an old step", phrase: deleted });
    writeFileSync(file, JSON.stringify([finding]));

    const { code, out } = await glomers(path, "check", "store/latest");
    expect(out).toMatch(/An old cause\.[\s\S]*an old step[\s\S]*An old quote\./);
    expect(code).toBe(1);
    rmSync(join(path, "store/latest/page.html"));
    expect((await glomers(path, "open")).code).toBe(0);
  });

  test("keeps its verdict if its explanation is damaged", async () => {
    const { path } = await createFailedRun();
    writeFileSync(join(path, "store/latest/findings.json"), '[{"kind": "x", "story": 3}]');
    const { code, out } = await glomers(path, "check", "store/latest");
    expect(out).toMatch(toPattern(phrase("stored-verdict-without-findings")));
    expect(code).toBe(1);
  });

  test("is checked and shrunk with the file that -w names, wherever that is now", async () => {
    const { path, headline } = await createFailedRun();
    copyFileSync(join(path, "lock.ts"), join(path, "moved.ts"));
    rmSync(join(path, "lock.ts"));
    const checked = await glomers(path, "check", "-w", "moved.ts", "store/latest");
    expect(checked.out).toContain(headline);
    expect(checked.out).not.toMatch(STORED_VERDICT);
    expect((await glomers(path, "check", "-w", "moved.ts", "store/latest/history.edn")).code).toBe(1);

    const shrunk = await glomers(path, "shrink", "-w", "moved.ts", "--budget", "1", "store/latest");
    expect(findAgain(shrunk.out).slice(0, 3)).toEqual(["test", "-w", "moved.ts"]);
  });

  test("is not judged by an example of the same name", async () => {
    const path = copyLockWorkload();
    writeFileSync(
      join(path, "lock.ts"),
      readFileSync(join(path, "lock.ts"), "utf8").replace('"lock"', '"mutex"'),
    );
    await glomers(path, "test", ...SERVER, ...CONTENDED);
    const { code, out } = await glomers(path, "check", "store/latest");
    expect(out).toMatch(STORED_VERDICT);
    expect(code).toBe(0);
  });
});

describe("the examples", () => {
  const [firstExample = "", ...otherExamples] = exampleNames;

  test.each([firstExample, ...includeIfNightly(...otherExamples)])(
    "print a source for %s that gives the same history as the name",
    async (name) => {
      const { path } = createDirectory();
      writeFileSync(join(path, "copy.ts"), (await glomers(path, "workloads", name)).out);
      const histories: string[] = [];
      for (const workload of [name, "copy.ts"]) {
        // With --verbose, a failure is not shrunk.
        await glomers(
          path,
          "test",
          ...SERVER,
          "-w",
          workload,
          "--time-limit",
          "2",
          "--seed",
          "1",
          "--verbose",
        );
        histories.push(readFileSync(join(path, "store/latest/history.edn"), "utf8"));
        rmSync(join(path, "store"), { recursive: true });
      }
      expect(histories[1]).toBe(histories[0]);
    },
  );
});
