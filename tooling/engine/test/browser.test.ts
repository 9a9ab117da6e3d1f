/** The engine in a browser: nothing of Node is there, no file is swapped, and a seed gives the same run. */
import { fileURLToPath } from "node:url";
import { constants, createContext, runInContext } from "node:vm";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { runEveryWorkload } from "./every-workload.ts";

/** What browsers have beside the language itself. */
const {
  MessageChannel,
  AbortController,
  TextEncoder,
  TextDecoder,
  performance,
  crypto,
  setTimeout,
  clearTimeout,
} = globalThis;
const WEB = {
  MessageChannel,
  AbortController,
  TextEncoder,
  TextDecoder,
  performance,
  crypto,
  setTimeout,
  clearTimeout,
};

test("every workload runs in a browser as in Node, byte for byte", async () => {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL("every-workload.ts", import.meta.url))],
    bundle: true,
    write: false,
    platform: "browser",
    format: "iife",
    globalName: "engine",
  });
  // With a global object of its own. One that stands for an object of ours makes each use of a global slow.
  const browser = Object.assign(createContext(constants.DONT_CONTEXTIFY), WEB);
  runInContext(outputFiles[0]?.text ?? "", browser);
  const there: unknown = await runInContext("engine.runEveryWorkload().then(JSON.stringify)", browser);
  const here = await runEveryWorkload();
  expect(Object.keys(here)).toHaveLength(10);
  for (const lines of Object.values(here)) expect(lines.length).toBeGreaterThan(100);
  expect(JSON.parse(String(there))).toEqual(here);
});
