/** Takes the guide's screenshot of the built playground, which shows how the starter code of 3c fails. */
import { join } from "node:path";
import { createBrowserContext, launchBrowser } from "@gossip-glomers/test-utils/browser";

const STEP_URL = new URL("#3c", import.meta.resolve("@gossip-glomers/playground/index.html"));
const PICTURE = join(import.meta.dirname, "../../../docs/pictures/playground.png");

const browser = await launchBrowser();
const context = await createBrowserContext({
  viewport: { width: 1440, height: 900 },
  reducedMotion: "reduce",
});
const page = await context.newPage();
await page.goto(STEP_URL.href);
// The editor loads last, and then annotates the line that sent the lost message.
await page.locator(".has-note:not(.stale)").waitFor();
// The listing follows, from a replay.
await page.locator(".beside .code").first().waitFor();
await page.screenshot({ path: PICTURE, animations: "disabled" });
await browser.close();
