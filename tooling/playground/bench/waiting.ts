/**
 * How long a person waits: from opening the page to its first story, to the first run of one's own, and from a change to the next story.
 * The median of many, with the best, as other programs may be at work.
 */
import { launchBrowser } from "@gossip-glomers/config/browser";
import type { Page } from "playwright-core";
import { NODES } from "../scripts/nodes.ts";
import { stepOf } from "../src/lessons/steps.ts";
import { linkTo } from "../src/share.ts";
import { freshWork } from "../src/work.ts";

Object.assign(globalThis, { NODES });
const ADDRESS = new URL("../dist/index.html", import.meta.url).href;
const OPENINGS = 9;
const CHANGES = 60;

function tell(name: string, limit: number, times: readonly number[]): void {
  const sorted = times.toSorted((a, b) => a - b);
  const at = (share: number): string =>
    `${Math.round(sorted[Math.floor(sorted.length * share)] ?? Number.NaN)} ms`;
  // biome-ignore lint/suspicious/noConsole: these are the results
  console.log(
    `${name.padEnd(44)} median ${at(0.5).padStart(8)}, best ${at(0).padStart(8)}, wanted ${limit} ms`,
  );
}

/** A page that says, when it has a verdict, how many milliseconds ago it was opened. Whoever asks it instead takes time from it. */
async function newPage(): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.addInitScript(() => {
    const look = (): void => {
      if (document.querySelector(".account .verdict") === null) requestAnimationFrame(look);
      // biome-ignore lint/suspicious/noConsole: it is heard here
      else console.log(performance.now());
    };
    look();
  });
  return page;
}

async function open(page: Page, hash: string): Promise<number> {
  const told = page.waitForEvent("console");
  await page.goto(`${ADDRESS}${hash}`, { waitUntil: "commit" });
  return Number((await told).text());
}

const browser = await launchBrowser();
async function openings(hash: string): Promise<readonly number[]> {
  const times: number[] = [];
  for (let i = 0; i < OPENINGS; i++) {
    const page = await newPage();
    times.push(await open(page, hash));
    await page.close();
  }
  return times;
}

const step = stepOf("3c");
if (step === null) throw new Error("there is no step 3c");
tell("open: the first story", 500, await openings("#3c"));
tell("open: the first run of one's own", 1500, await openings(await linkTo({ ...freshWork(step), seed: 8 })));

const page = await newPage();
await open(page, "#3c");
await page.getByRole("button", { name: "Settings" }).click();
const times = await page.evaluate(async (count) => {
  const button = [...document.querySelectorAll("button")].find(
    ({ textContent }) => textContent === "Another seed",
  );
  const seed = (): string | undefined => document.querySelector(".account header span + span")?.textContent;
  const taken: number[] = [];
  for (let i = 0; i < count; i++) {
    const [before, began] = [seed(), performance.now()];
    button?.click();
    while (seed() === before) await new Promise(requestAnimationFrame);
    taken.push(performance.now() - began);
  }
  return taken;
}, CHANGES);
// A browser compiles what runs often, which takes some runs.
tell("5 nodes, 10 s: from a change to the next story", 80, times.slice(CHANGES / 3));
await browser.close();
