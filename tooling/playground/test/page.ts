/** The playground as a person has it before them: one file, in a browser that all tests share. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { pathToFileURL } from "node:url";
import { hasBrowser, launchBrowser } from "@gossip-glomers/config/browser";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { onTestFinished, test } from "vitest";

const FILE = `${import.meta.dirname}/../dist/index.html`;
export const ADDRESS = pathToFileURL(FILE).href;

export interface Opened {
  readonly page: Page;
  /** What went wrong in the page itself, which nothing ever should. */
  readonly errors: readonly string[];
}

let shared: Promise<Page> | undefined;

/** Opens a file as at the first visit, without a network. All tests have one page for it: a new window takes a second to open. */
export async function open(address: string): Promise<Opened> {
  shared ??= newPage({ offline: true });
  const page = await shared;
  await leave(page);
  // Its official runs would go on beside the next test.
  onTestFinished(() => leave(page));
  return visit(page, address);
}

async function leave(page: Page): Promise<void> {
  if (!page.url().startsWith("file:")) return;
  await page.evaluate(() => localStorage.clear());
  // From one step to another, the page would go on as it is.
  await page.goto("about:blank");
}

/** Opens a window of its own, which shares nothing with the others. */
export async function openApart(address: string, options: BrowserContextOptions = {}): Promise<Opened> {
  return visit(await newPage(options), address);
}

async function newPage(options: BrowserContextOptions): Promise<Page> {
  return (await (await launchBrowser()).newContext(options)).newPage();
}

async function visit(page: Page, address: string): Promise<Opened> {
  const errors: string[] = [];
  page.removeAllListeners("pageerror").on("pageerror", ({ message }) => errors.push(message));
  await page.goto(address);
  return { page, errors };
}

/**
 * Serves the page, and an empty one at any other address.
 *
 * @param rest when to send what stands below the first story
 */
export async function serve(
  asked: string[] = [],
  rest: Promise<void> = Promise.resolve(),
): Promise<{ readonly home: string; readonly close: () => void }> {
  const server = createServer(async ({ url = "" }, response) => {
    asked.push(url);
    response.setHeader("Content-Type", "text/html");
    const page = url === "/" ? readFileSync(FILE, "utf8") : "<title>1</title>";
    const top = Math.max(page.indexOf('id="worker"'), 0);
    response.write(page.slice(0, top));
    await rest;
    response.end(page.slice(top));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { home: `http://127.0.0.1:${port}/`, close: () => server.close() };
}

/** What a screen reader is told when a run has ended. */
export function said(page: Page, text: RegExp): Locator {
  return page.locator(".unseen[role=status]", { hasText: text });
}

export const inBrowser: typeof test.skip = test.skipIf(!hasBrowser);
