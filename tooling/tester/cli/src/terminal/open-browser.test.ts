import { expect, onTestFinished, test, vi } from "vitest";
import { openBrowser } from "./open-browser.ts";

test("without a browser, the advice is to serve the page", async () => {
  vi.stubEnv("BROWSER", "none");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await openBrowser("/home/ann/my nodes/page.html")).toMatch(
    /^Could not open a browser\. Open the address yourself, or run .* serve\.$/,
  );
});
