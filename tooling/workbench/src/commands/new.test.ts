import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, glomers } from "../../test/utils/glomers.ts";
import { exercises } from "../new/exercises.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it("--library is refused for another language, and creates nothing", async () => {
  const { code, err } = await glomers(directory.path, "new", "refused", "--library", "--lang", "python");
  expect([code, err]).toEqual([
    254,
    "--library is for TypeScript. Leave it out: the template for --lang python has a library of its own\n",
  ]);
  expect(readdirSync(directory.path)).not.toContain("refused");
});

it("a folder that is not empty is left unchanged", async () => {
  mkdirSync(join(directory.path, "taken"));
  writeFileSync(join(directory.path, "taken/thesis.txt"), "all of it");
  const { code, err } = await glomers(directory.path, "new", "taken");
  expect([code, err]).toEqual([254, "taken is not empty; nothing was created\n"]);
  expect(readdirSync(join(directory.path, "taken"))).toEqual(["thesis.txt"]);
  expect(await glomers(directory.path, "new", "taken/thesis.txt")).toMatchObject({ code: 254 });
});

it("the counter's template says that it does not pass yet, unless its handlers are left out", async () => {
  const { shortcoming } = exercises["g-counter"];
  const create = (...args: string[]) => glomers(directory.path, "new", ...args, "-w", "g-counter");
  expect((await create("counter")).out).toContain(shortcoming);
  expect((await create("empty-counter", "--empty")).out).not.toContain(shortcoming);
});
