/** Repeats the conformance test on the playground's page in a browser. */

import { join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  listDifferences,
  NIGHTLY_NODES,
  type RunInPlayground,
  runInPlayground,
} from "@gossip-glomers/cli/testing/conformance";
import { runCode, type Simulate } from "@gossip-glomers/playground/testing";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, onTestFinished, test } from "vitest";
import { readPage } from "./read-page.ts";

/** Defines `runInWorker` in the page. It starts a worker with the same loader and script as the page's first one. */
const COPY_FIRST_WORKER = `
  const RealWorker = Worker;
  const firstWorker = Promise.withResolvers();
  window.Worker = class extends RealWorker {
    constructor(url) {
      super(url);
      this.url = url;
    }
    postMessage(message) {
      firstWorker.resolve({ url: this.url, script: message });
      super.postMessage(message);
    }
  };
  window.runInWorker = async (request) => {
    const { url, script } = await firstWorker.promise;
    const worker = new RealWorker(url);
    worker.postMessage(script);
    worker.postMessage({ id: 1, request });
    const { data } = await new Promise((resolve) => worker.addEventListener("message", resolve));
    worker.terminate();
    return data.response;
  };`;

test.skipIf(!hasBrowser)("the playground in a browser matches the newest Node", async () => {
  const folder = createProject({ "index.html": readPage() });
  const context = await createBrowserContext();
  onTestFinished(() => context.close());
  await context.addInitScript(COPY_FIRST_WORKER);
  const page = await context.newPage();
  await page.goto(pathToFileURL(join(folder, "index.html")).href);

  const simulate: Simulate = (request) => page.evaluate(`runInWorker(${JSON.stringify(request)})`);
  const run: RunInPlayground = (source, options, seed) => runCode(source, options, seed, simulate);
  const newest = NIGHTLY_NODES.at(-1) ?? process.execPath;
  expect(await listDifferences(newest, "playground", (codes) => runInPlayground(run, codes))).toEqual([]);
});
