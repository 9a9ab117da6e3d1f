/**
 * Measures the peak memory of the page while it grades our solution of a step: the high-water mark of the
 * resident set of Chromium's renderer, which holds the page and its workers. It reads `/proc`, so it needs
 * Linux.
 *
 *     node bench/memory.ts [--page OTHER/dist/index.html] [STEP…]
 */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { createBrowserContext, launchBrowser } from "@gossip-glomers/test-utils/browser";

const HEAVY_STEPS = ["2", "5b", "5c", "6b", "6c"];

const { values, positionals } = parseArgs({
  options: { page: { type: "string", default: `${import.meta.dirname}/../dist/index.html` } },
  allowPositionals: true,
});
const browser = await launchBrowser();
const session = await browser.newBrowserCDPSession();

function readPeakMegabytes(processId: number): number {
  const status = readFileSync(`/proc/${processId}/status`, "utf8");
  return Number(/^VmHWM:\s*(\d+) kB/m.exec(status)?.[1]) / 1024;
}

for (const stepId of positionals.length > 0 ? positionals : HEAVY_STEPS) {
  // A new context gets a new renderer.
  const context = await createBrowserContext();
  const page = await context.newPage();
  await page.goto(`${pathToFileURL(values.page).href}#${stepId}`);
  await page.getByRole("button", { name: "Show a solution" }).click();
  await page.locator(".step-summary").first().waitFor();

  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  const renderers = processInfo.filter(({ type }) => type === "renderer");
  const megabytes = Math.max(...renderers.map(({ id }) => readPeakMegabytes(id)));
  const cpuSeconds = Math.max(...renderers.map(({ cpuTime }) => cpuTime));
  // biome-ignore lint/suspicious/noConsole: these are the results
  console.log(`${stepId.padEnd(3)} peak ${Math.round(megabytes)} MB, CPU ${cpuSeconds.toFixed(1)} s`);
  await context.close();
}
await browser.close();
