/**
 * Opens a browser tab in each of the three engines.
 *
 * Playwright drives Chromium, but only its own patched builds of the others. So Puppeteer drives Firefox, and
 * `webkit.ts` speaks WebDriver.
 */
import { findOnPath, hasBrowser, launchBrowser } from "@gossip-glomers/test-utils/browser";
import puppeteer from "puppeteer-core";
import type { Tab } from "./tab.ts";
import { openWebKitTab } from "./webkit.ts";

export interface Engine {
  /** The Debian packages that provide it. */
  readonly packages: string;
  readonly isInstalled: boolean;
  openTab(): Promise<Tab>;
}

const firefoxPath = findOnPath(["firefox-esr", "firefox"]);

export const ENGINES = {
  Chromium: {
    packages: "chromium-headless-shell",
    isInstalled: hasBrowser,
    openTab: async () => openTabIn(await launchBrowser()),
  },
  Firefox: {
    packages: "firefox-esr",
    isInstalled: firefoxPath !== undefined,
    async openTab() {
      if (firefoxPath === undefined) throw new Error("There is no Firefox on the PATH");
      return openTabIn(await puppeteer.launch({ browser: "firefox", executablePath: firefoxPath }));
    },
  },
  WebKit: {
    packages: "webkit2gtk-driver xvfb xauth",
    isInstalled: findOnPath(["WebKitWebDriver"]) !== undefined && findOnPath(["xvfb-run"]) !== undefined,
    openTab: openWebKitTab,
  },
} satisfies Record<string, Engine>;

/** The calls that Playwright and Puppeteer have in common. */
interface Browser {
  newPage(): Promise<{ goto(url: string): Promise<unknown>; evaluate(expression: string): Promise<unknown> }>;
  close(): Promise<void>;
}

async function openTabIn(browser: Browser): Promise<Tab> {
  const page = await browser.newPage();
  return {
    async goto(url) {
      await page.goto(url);
    },
    evaluate: async (expression) => String(await page.evaluate(expression)),
    close: () => browser.close(),
  };
}
