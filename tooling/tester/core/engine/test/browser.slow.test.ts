/** The engine in a browser: it needs no API of Node and no shims, and a seed gives the same run. */
import { fileURLToPath } from "node:url";
import { constants, createContext, runInContext } from "node:vm";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { runEveryWorkload } from "./every-workload.ts";

/** The web APIs that the engine may use. */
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
  // A contextified global object would intercept, and so slow down, every access to a global.
  const browser = Object.assign(createContext(constants.DONT_CONTEXTIFY), WEB);
  runInContext(outputFiles[0]?.text ?? "", browser);
  const inBrowser: unknown = await runInContext("engine.runEveryWorkload().then(JSON.stringify)", browser);
  const inNode = await runEveryWorkload();
  expect(Object.keys(inNode)).toHaveLength(10);
  for (const lines of Object.values(inNode)) expect(lines.length).toBeGreaterThan(100);
  expect(JSON.parse(String(inBrowser))).toEqual(inNode);
});
