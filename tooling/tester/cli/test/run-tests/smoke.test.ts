/** Whole commands on the built bundle, which are quick enough for `test`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomersInChild, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test("a node from `new` loses values in a partition, and `check` agrees on the stored run", async () => {
  const { path } = createDirectory();
  await glomersInChild({}, path, "new", "node", "--lang", "js", "--workload", "broadcast");
  const args = [
    "-w",
    "broadcast",
    "--node-count",
    "3",
    "--time-limit",
    "2",
    "--at",
    "0s cut n0",
    "--seed",
    "1",
  ];
  const tested = await glomersInChild({}, path, "test", ...args, "--module", "node/node.mjs");
  const checked = await glomersInChild({}, path, "check", "store/latest");
  const headline = /^INVALID .*/m.exec(tested.out)?.[0];
  expect(headline).toBeDefined();
  expect(checked.out).toContain(headline);
  expect([tested.code, checked.code]).toEqual([exitCode.invalid, exitCode.invalid]);
});

test("`check` finds a stale read in a Jepsen history", async () => {
  const { path } = createDirectory();
  const history = [
    "{:process 0, :type :invoke, :f :write, :value 1}",
    "{:process 0, :type :ok, :f :write, :value 1}",
    "{:process 1, :type :invoke, :f :read, :value nil}",
    "{:process 1, :type :ok, :f :read, :value nil}",
  ];
  writeFileSync(join(path, "history.edn"), history.join("\n"));
  const { code, out } = await glomersInChild({}, path, "check", "history.edn");
  expect(out).toMatch(/^INVALID /m);
  expect(code).toBe(exitCode.invalid);
});
