/** `glomers play`, and the agreement between the playground and `glomers test`. */

import { chmodSync, copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import {
  createTempDirectory,
  fixture,
  glomers,
  glomersInstalledIn,
  spawnGlomers,
} from "@gossip-glomers/cli/testing/glomers";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import type { BrowserContext } from "playwright-core";
import { transform } from "sucrase";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findPackage } from "../find-package.ts";
import { readPage } from "./read-page.ts";

const directory = createTempDirectory();
let context: BrowserContext;
beforeAll(async () => {
  if (hasBrowser) context = await createBrowserContext();
});
afterAll(async () => {
  // The browser stays open, because all test files of this process share it.
  await context?.close();
  directory.remove();
});

const solutionOf3b = join(findPackage("broadcast"), "src/parts/3b.ts");

test.skipIf(!hasBrowser)(
  "the playground and `glomers test` produce the same trace for the same options and seed",
  async () => {
    const settings = ["-w", "broadcast", "--node-count", "5", "--time-limit", "5", "--latency", "20"];
    const options = `${settings.join(" ")} --at '1-3s cut n0 n3'`;
    const words = [...settings, "--at", "1-3s cut n0 n3", "--seed", "7"];
    const { code: exitCode } = await glomers(directory.path, ...["test", "--module", solutionOf3b, ...words]);
    const page = await context.newPage();
    await page.setContent(readPage());
    const worker = page.workers()[0] ?? (await page.waitForEvent("worker"));
    // The worker loads its script after it has started. That script deletes the global `name`.
    await expect.poll(() => worker.evaluate("'name' in globalThis")).toBe(false);
    // The worker takes CommonJS, which the editor normally compiles.
    const { code } = transform(readFileSync(solutionOf3b, "utf8"), { transforms: ["typescript", "imports"] });
    // A `SimulateRequest`, as defined in playground/src/worker/messages.ts.
    const run = {
      kind: "simulate",
      code,
      options,
      seed: 7,
      challengeId: null,
      baseline: null,
      isGrading: false,
    };
    // This script runs inside the worker. It replaces `postMessage` to catch the response, then delivers the
    // request as if the page had sent it. The id is arbitrary, since the response never reaches the page. A
    // run that stopped has no trace, so its headline is returned instead, to appear in the test's failure.
    const pageResult = await worker.evaluate(`new Promise((done) => {
    postMessage = ({ response }) => done([response.data?.valid, response.trace ?? response.headline]);
    dispatchEvent(new MessageEvent("message", { data: ${JSON.stringify({ id: -1, request: run })} }));
  })`);
    // The solution of 3b sends each value only once, so the partition loses some.
    expect(exitCode).toBe(1);
    // Strip source locations from the CLI's trace. The page records none, because its code has no file.
    const trace = directory.readCurrentRun("trace.jsonl").replaceAll(/,"source":\{[^}]*\}/g, "");
    expect(pageResult).toEqual([false, trace.trimEnd()]);
  },
);

test("without -w, the program's name chooses the challenge", async () => {
  const program = join(directory.path, "maelstrom-counter");
  copyFileSync(fixture("echo.py"), program);
  chmodSync(program, 0o755);
  const play = spawnGlomers(directory.path, ["play", "--bin", "./maelstrom-counter", "--port", "0"]);
  // Challenge 4 is the grow-only counter.
  expect(await play.waitForOutput("Ctrl-C")).toContain("#4");
  play.kill("SIGINT");
  await play.finished;
});

test("without the page, the error says how to build it", async () => {
  const { err } = await glomersInstalledIn(directory.path, directory.path, "play", "--port", "0");
  expect(err).toContain("pnpm@12 build");
});

test("-w opens the workload's challenge with partitions", async () => {
  const play = spawnGlomers(directory.path, ["play", "-w", "broadcast", "--port", "0"]);
  // Challenge 3c is fault-tolerant broadcast.
  expect(await play.waitForOutput("Ctrl-C")).toContain("#3c");
  play.kill("SIGINT");
  await play.finished;
});
