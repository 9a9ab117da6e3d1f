/** With four cores, the official test starts beside the extra tests. No result may depend on that. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, it } from "vitest";
import { fixture, glomersInChild, readStoredText, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Makes the command see that many cores, and report how many workers it has started. */
const createPreload = (cores: number): string => `
  require("node:os").availableParallelism = () => ${cores};
  require("node:module").syncBuiltinESMExports();
  let workers = 0;
  process.on("worker", () => workers++);
  process.on("exit", () => process.stderr.write("workers: " + workers));
`;

async function runPart(cores: number, mode: string) {
  const { path } = createDirectory();
  const preload = join(path, "cores.cjs");
  writeFileSync(preload, createPreload(cores));
  const env = { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` };
  const program = ["--module", fixture("subtle-nodes.mjs"), "--", mode];
  const { code, err } = await glomersInChild(
    env,
    path,
    "challenges",
    "3c",
    "--virtual",
    "--seed",
    "1",
    ...program,
  );
  const runs = readdirSync(join(path, "store/broadcast")).filter((name) => /^\d/.test(name));
  const latest = join(path, "store/latest");
  return {
    workers: Number(/workers: (\d+)$/.exec(err)?.[1]),
    result: {
      code,
      runs: runs.length,
      files: readdirSync(latest),
      trace: readStoredText(join(latest, "trace.jsonl.gz")),
    },
  };
}

it.each([
  { name: "pass", mode: "retry-queue", code: 0 },
  ...includeIfNightly({ name: "failure of a later extra test", mode: "no-retry", code: 1 }),
])("a $name is stored as it is on two cores", async ({ mode, code }) => {
  const alone = await runPart(2, mode);
  const beside = await runPart(4, mode);
  expect(beside.workers).toBeGreaterThan(alone.workers);
  expect(beside.result).toEqual(alone.result);
  expect(beside.result).toMatchObject({ code, runs: 1 });
});
