/** `glomers new`: what it makes works as it is. */

import { execFile } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { workloadNames } from "@gossip-glomers/engine";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { afterAll, expect, it } from "vitest";
import { type LanguageName, languageNames } from "../src/new/project.ts";
import { environment, glomers, scratch } from "./glomers.ts";

const run = promisify(execFile);
const place = scratch();
afterAll(() => place.remove());

/** `TRY_LANGUAGES=go,ruby,rust npx vitest run test/new.test.ts` tries those, too, and every workload. */
const more = process.env.TRY_LANGUAGES?.split(",") ?? [];
const languages = languageNames.filter((name) => ["js", "python", ...more].includes(name));
const some: readonly WorkloadName[] = ["unique-ids", "broadcast", "kafka", "lin-kv", "txn-list-append"];
const workloads = more.length > 0 ? workloadNames : some;

const begin = async (folder: string, language: LanguageName, workload: WorkloadName): Promise<string> => {
  await glomers(place.path, "new", folder, "--lang", language, "--workload", workload);
  return join(place.path, folder);
};

it.each(languages)("a node in %s passes its first test, in every kind of workload", async (language) => {
  const begun = workloads.map((workload) => begin(`${language}-${workload}`, language, workload));
  const folders = await Promise.all(begun);
  const tests = folders.map(async (cwd) => {
    const readme = readFileSync(join(cwd, "README.md"), "utf8");
    const [, first = "false"] = /In this folder, `(.*?)`/.exec(readme) ?? [];
    await run("sh", ["-c", first], { cwd, env: environment });
  });
  await Promise.all(tests);
});

it("its first test runs under vitest, too", async () => {
  const cwd = await begin("in-a-project", "js", "echo");
  mkdirSync(join(cwd, "node_modules"));
  const vitest = join(import.meta.dirname, "../node_modules/vitest");
  symlinkSync(vitest, join(cwd, "node_modules/vitest"));
  const { stdout } = await run(process.execPath, [join(vitest, "vitest.mjs"), "run"], {
    cwd,
    env: environment,
  });
  expect(stdout).toMatch(/Tests +1 passed/);
});

it("a node in TypeScript has the right types", async () => {
  const folders = await Promise.all(workloadNames.map((workload) => begin(`ts-${workload}`, "ts", workload)));
  const settings = JSON.parse(readFileSync(join(place.path, "ts-echo/tsconfig.json"), "utf8"));
  const typeRoots = [join(import.meta.dirname, "../node_modules/@types")];
  const compilerOptions = { ...settings.compilerOptions, typeRoots, noEmit: true };
  const files = folders.map((folder) => join(folder, "node.ts"));
  writeFileSync(join(place.path, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
  const tsc = join(typescript, "../bin/tsc");
  const { stdout } = await run(process.execPath, [tsc, "-p", place.path, "--singleThreaded"]).catch(
    (error) => error,
  );
  expect(stdout).toBe("");
});

it("the last words judge the node", async () => {
  const { out } = await glomers(place.path, "new", "my node", "--workload", "unique-ids");
  const judge = out.trimEnd().split("\n").at(-1) ?? "";
  // Of an option that is given twice, the last one counts.
  const short = `${judge} --time-limit 1`;
  expect((await run("sh", ["-c", short], { cwd: place.path, env: environment })).stdout).toMatch(/^VALID/m);
});

it("overwrites nothing", async () => {
  mkdirSync(join(place.path, "taken"));
  writeFileSync(join(place.path, "taken/thesis.txt"), "all of it");
  const { code, err } = await glomers(place.path, "new", "taken");
  expect([code, err]).toEqual([254, "taken is not empty; nothing was created\n"]);
  expect(readdirSync(join(place.path, "taken"))).toEqual(["thesis.txt"]);
  expect(await glomers(place.path, "new", "taken/thesis.txt")).toMatchObject({ code: 254 });
});
