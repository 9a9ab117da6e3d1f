import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { workloadNames } from "@gossip-glomers/engine";
import { identifyTemplate } from "@gossip-glomers/programs/find/discovery/template";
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

it.each([
  ...workloadNames.map((name) => [`named/${name}/`, name]),
  ["named/txn", "txn-rw-register"],
  ["named/my-node", "echo"],
  ["named/second -w txn", "txn-rw-register"],
  ["other/broadcast -w g-set", "g-set"],
])("glomers new %s makes a node for %s", async (line, workload) => {
  const { out } = await glomers(directory.path, "new", ...line.split(" "));
  expect(out).toContain(`contains a node for ${workload} in`);
});

it.each(["js", "ts", "python", "go", "ruby", "rust"])(
  "the output for %s explains Maelstrom exactly if a file is named after it",
  async (language) => {
    const { out } = await glomers(directory.path, "new", `in-${language}`, "--lang", language, "--empty");
    const [fileList = ""] = out.split("\n");
    expect(out.includes("Maelstrom, the challenges' official tester")).toBe(fileList.includes("maelstrom"));
  },
);

it("an empty node is recognised with its workload, also without its README", async () => {
  await glomers(directory.path, "new", "bare", "-w", "unique-ids", "--empty");
  rmSync(join(directory.path, "bare/README.md"));
  expect(identifyTemplate(directory.path, "bare/node.mjs")?.workload).toBe("unique-ids");
});
