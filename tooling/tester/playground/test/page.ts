/** Opens the built page in a browser that all tests of a process share. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { pathToFileURL } from "node:url";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import type { BrowserContextOptions, Page } from "playwright-core";
import { onTestFinished, test } from "vitest";

const PAGE_FILE = `${import.meta.dirname}/../dist/index.html`;
export const PAGE_URL = pathToFileURL(PAGE_FILE).href;

const WITHOUT_RUNS = "?without-runs";
/** The page with workers that never answer, for tests that are not about runs. Each edit would start a costly one. */
export const IDLE_PAGE_URL = `${PAGE_URL}${WITHOUT_RUNS}`;

export const browserTest: typeof test.skip = test.skipIf(!hasBrowser);

export interface OpenedPage {
  readonly page: Page;
  /** The page's uncaught exceptions. There should never be any. */
  readonly errors: readonly string[];
}

let sharedPage: Promise<Page> | undefined;

/** Opens a URL offline and with empty storage. Tests share one tab, because a new one takes a second to open. */
export async function openPage(url: string): Promise<OpenedPage> {
  sharedPage ??= createPage({ offline: true });
  const page = await sharedPage;
  await resetPage(page);
  // Otherwise, its grading would keep running during the next test.
  onTestFinished(() => resetPage(page));
  return navigate(page, url);
}

/** Opens a URL in a new browser context, which the test must close. */
export async function openIsolatedPage(
  url: string,
  options: BrowserContextOptions = {},
): Promise<OpenedPage> {
  return navigate(await createPage(options), url);
}

async function resetPage(page: Page): Promise<void> {
  if (!page.url().startsWith("file:")) return;
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
  // Navigating to another fragment would not reload the page.
  await page.goto("about:blank");
}

async function createPage(options: BrowserContextOptions): Promise<Page> {
  const context = await createBrowserContext(options);
  await context.addInitScript(suspendRunTimeouts);
  await context.addInitScript(muteWorkers, WITHOUT_RUNS);
  return context.newPage();
}

/**
 * Runs in the page. A run gets some seconds of real time, which a busy machine can exceed. So this stops the
 * worker's clock, and drops the page's long timers. The limits on steps and events still end a run.
 */
function suspendRunTimeouts(): void {
  const longTimerMs = 20_000;
  const { setTimeout } = window;
  Reflect.set(window, "setTimeout", (callback: () => void, delayMs = 0, ...args: unknown[]) =>
    delayMs >= longTimerMs ? 0 : setTimeout(callback, delayMs, ...args),
  );
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message: unknown) {
    if (!(message instanceof Blob)) return postMessage.call(this, message);
    postMessage.call(this, new Blob(["performance.now = () => 0;\n", message], { type: message.type }));
  };
}

/** Runs in the page. Drops all messages to workers if the URL has this query. */
function muteWorkers(query: string): void {
  if (location.search === query) Worker.prototype.postMessage = () => {};
}

async function navigate(page: Page, url: string): Promise<OpenedPage> {
  const errors: string[] = [];
  page.removeAllListeners("pageerror").on("pageerror", ({ message }) => errors.push(message));
  await page.goto(url);
  return { page, errors };
}

export interface PageServer {
  readonly baseUrl: string;
  /** The paths of all requests so far. */
  readonly requestedPaths: string[];
  readonly close: () => void;
}

/**
 * Serves the page at `/`, and an empty document at any other path.
 *
 * @param restReleased the server holds back the embedded worker, and all that follows it, until this resolves
 */
export async function servePage(restReleased: Promise<void> = Promise.resolve()): Promise<PageServer> {
  const requestedPaths: string[] = [];
  const server = createServer(async ({ url = "" }, response) => {
    requestedPaths.push(url);
    response.setHeader("Content-Type", "text/html");
    const html = url === "/" ? readFileSync(PAGE_FILE, "utf8") : "<title>1</title>";
    const restOffset = Math.max(html.indexOf('id="worker"'), 0);
    response.write(html.slice(0, restOffset));
    await restReleased;
    response.end(html.slice(restOffset));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { baseUrl: `http://127.0.0.1:${port}/`, requestedPaths, close: () => server.close() };
}

/** Waits until the page announces a text to screen readers, as it does when a run ends. */
export function waitForStatus(page: Page, text: RegExp): Promise<void> {
  return page.locator(".visually-hidden[role=status]", { hasText: text }).waitFor({ state: "attached" });
}

/** CodeMirror renders only the lines near the viewport, so this finds its state as `EditorView.findFromDOM` does. */
export function readCode(page: Page): Promise<string> {
  return page
    .locator(".cm-content")
    .evaluate((content) => String(Reflect.get(content, "cmTile").root.view.state.doc));
}
