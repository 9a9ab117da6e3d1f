/**
 * Finds and launches Chromium for the browser tests. Uses GLOMERS_CHROMIUM if it is set, and otherwise
 * searches the PATH.
 */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { HANG_TIMEOUT_MS } from "@gossip-glomers/config/timeouts";
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium } from "playwright-core";

/** The executables to look for, best first. The headless shell makes the tests a third faster. */
const NAMES = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome", "chrome"];
const MACOS_CHROME = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";

/** Returns the path of the first program on the PATH that has one of `names`. */
export function findOnPath(names: readonly string[]): string | undefined {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return folders
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((path) => existsSync(path));
}

function findChromium({ GLOMERS_CHROMIUM }: NodeJS.ProcessEnv): string | undefined {
  if (GLOMERS_CHROMIUM !== undefined && GLOMERS_CHROMIUM !== "") return GLOMERS_CHROMIUM;
  return findOnPath(NAMES) ?? (existsSync(MACOS_CHROME) ? MACOS_CHROME : undefined);
}

const executablePath: string | undefined = findChromium(process.env);
const MISSING_BROWSER_MESSAGE =
  "There is no Chromium for the tests of pages: install it (apt-get install chromium-headless-shell), or name it in GLOMERS_CHROMIUM";

/** Whether to run the browser tests. In CI they always run, so that a missing browser is a failure. */
export const hasBrowser: boolean = executablePath !== undefined || process.env.CI !== undefined;
if (!hasBrowser) process.emitWarning(`${MISSING_BROWSER_MESSAGE}. They are skipped.`);

let browser: Promise<Browser> | undefined;

/** All tests of a process share one browser, because launching it takes longer than most tests. */
export function launchBrowser(): Promise<Browser> {
  if (executablePath === undefined) throw new Error(MISSING_BROWSER_MESSAGE);
  browser ??= chromium.launch({ executablePath });
  return browser;
}

/** Opens a context in the shared browser. Playwright's own timeout of 30 s is too short on a busy machine. */
export async function createBrowserContext(options: BrowserContextOptions = {}): Promise<BrowserContext> {
  const sharedBrowser = await launchBrowser();
  const context = await sharedBrowser.newContext(options);
  context.setDefaultTimeout(HANG_TIMEOUT_MS);
  return context;
}
