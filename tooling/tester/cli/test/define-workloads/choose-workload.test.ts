import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { exampleNames } from "@gossip-glomers/engine";
import { selectWorkload } from "@gossip-glomers/engine/data";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import type { ExampleName } from "../../src/simulate/api.ts";
import { glomers } from "../utils/glomers.ts";
import { LOCK } from "../utils/workload-mistakes.ts";

test.each([
  [":f :steal", "line 1, column 29", "clients of lock do not steal, only acquire, release"],
  [":f :acquire, :value 7", "line 1, column 42", "{:lock string, :owner integer}"],
])("a history with %s is rejected at its line", async (fields, position, problem) => {
  const path = createProject({ "lock.ts": LOCK });
  writeFileSync(join(path, "history.edn"), `{:process 0, :type :invoke, ${fields}}\n`);
  const { code, err } = await glomers(path, "check", "-w", "lock.ts", "history.edn");
  expect(err).toContain(position);
  expect(err).toContain(problem);
  expect(code).toBe(254);
});

test("the examples are named in the error for an unknown workload, and in the type of simulate", async () => {
  const typed: Record<ExampleName, true> = {
    bank: true,
    kv: true,
    "multi-register": true,
    mutex: true,
    queue: true,
    register: true,
  };
  expect(exampleNames).toEqual(Object.keys(typed));
  const { code, err } = await glomers(createProject({}), "test", "-w", "raft", "--bin", "node");
  expect(err).toContain(`${exampleNames.join(", ")}; or a workload file`);
  expect(code).toBe(254);
});

test("a stored run's workload file is asked for, and never loaded unnamed", () => {
  expect(() => selectWorkload("./lock.ts")).toThrow(
    /^This run needs the workload file \.\/lock\.ts\..* pass it with -w/,
  );
});
