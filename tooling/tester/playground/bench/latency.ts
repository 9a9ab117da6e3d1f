/**
 * Measures how long a user waits: for the precomputed result after opening the page, for the first run in the
 * worker, and for the next result after a change.
 *
 *     node bench/latency.ts [OTHER/dist/index.html]
 *
 * With another build of the page, the two take turns, and the ratio of their medians is printed.
 */
import { pathToFileURL } from "node:url";
import { launchBrowser } from "@gossip-glomers/test-utils/browser";
import type { Page } from "playwright-core";
import { LESSON_GLOBALS } from "../scripts/sources.ts";
import { getStep } from "../src/lessons/steps.ts";
import { encodeLink } from "../src/workspace/share-link.ts";
import { createWorkspace } from "../src/workspace/workspace.ts";

const PAGE_URLS = [`${import.meta.dirname}/../dist/index.html`, ...process.argv.slice(2, 3)].map(
  (path) => pathToFileURL(path).href,
);
const LOAD_ROUNDS = 11;
const CHANGE_ROUNDS = 3;
const CHANGES_PER_ROUND = 50;
/** The first runs are not counted, because the browser has not yet optimized the engine. */
const WARM_UP_CHANGES = 20;

Object.assign(globalThis, LESSON_GLOBALS);
const browser = await launchBrowser();

/** Opens the page, and returns the time until it showed a verdict. */
async function load(url: string): Promise<{ readonly page: Page; readonly elapsedMs: number }> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  // The page reports the time itself, because polling it from here would slow it down.
  await page.addInitScript(() => {
    const poll = (): void => {
      if (document.querySelector("section > .verdict") === null) requestAnimationFrame(poll);
      // biome-ignore lint/suspicious/noConsole: this is how the time reaches the benchmark
      else console.log(performance.now());
    };
    poll();
  });
  const logged = page.waitForEvent("console");
  await page.goto(url, { waitUntil: "commit" });
  return { page, elapsedMs: Number((await logged).text()) };
}

async function measureLoad(url: string): Promise<readonly number[]> {
  const { page, elapsedMs } = await load(url);
  await page.close();
  return [elapsedMs];
}

async function measureSeedChanges(url: string): Promise<readonly number[]> {
  const { page } = await load(url);
  await page.getByRole("button", { name: "Settings" }).click();
  const button = page.getByRole("button", { name: "New seed" });
  const samplesMs = await button.evaluate(async (element: HTMLElement, count) => {
    const readSettings = () =>
      document.querySelector("header:has(~ section > .verdict) span + span")?.textContent;
    const elapsedMs: number[] = [];
    for (let i = 0; i < count; i++) {
      const previous = readSettings();
      const startedAt = performance.now();
      element.click();
      // The settings disappear during the run.
      while ([previous, undefined].includes(readSettings())) await new Promise(requestAnimationFrame);
      elapsedMs.push(performance.now() - startedAt);
    }
    return elapsedMs;
  }, CHANGES_PER_ROUND);
  await page.close();
  return samplesMs.slice(WARM_UP_CHANGES);
}

function findMedian(samples: readonly number[]): number {
  return samples.toSorted((a, b) => a - b)[Math.floor(samples.length / 2)] ?? Number.NaN;
}

async function report(
  name: string,
  rounds: number,
  measure: (pageUrl: string) => Promise<readonly number[]>,
): Promise<void> {
  const pages = PAGE_URLS.map((url) => ({ url, samplesMs: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    for (const { url, samplesMs } of pages) samplesMs.push(...(await measure(url)));
  }
  const [ownMs = Number.NaN, otherMs] = pages.map(({ samplesMs }) => findMedian(samplesMs));
  const comparison =
    otherMs === undefined ? "" : `, other ${Math.round(otherMs)} ms, ratio ${(ownMs / otherMs).toFixed(2)}`;
  // biome-ignore lint/suspicious/noConsole: these are the results
  console.log(`${name.padEnd(48)} median ${Math.round(ownMs)} ms${comparison}`);
}

const linkWithOtherSeed = await encodeLink({ ...createWorkspace(getStep("3c")), seed: 8 });
await report("open: the precomputed result", LOAD_ROUNDS, (url) => measureLoad(`${url}#3c`));
await report("open: the first run in the worker", LOAD_ROUNDS, (url) => measureLoad(url + linkWithOtherSeed));
await report("5 nodes, 10 s: from a change to the next result", CHANGE_ROUNDS, (url) =>
  measureSeedChanges(`${url}#3c`),
);
await browser.close();
