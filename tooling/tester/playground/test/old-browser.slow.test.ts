import { createBrowserContext } from "@gossip-glomers/test-utils/browser";
import { expect, onTestFinished } from "vitest";
import { browserTest, PAGE_URL } from "./page.ts";

browserTest("an old browser is told which versions the page needs", async () => {
  const context = await createBrowserContext({ offline: true });
  onTestFinished(() => context.close());
  await context.addInitScript(() => {
    for (const { prototype } of [Map, WeakMap]) Reflect.deleteProperty(prototype, "getOrInsertComputed");
  });
  const page = await context.newPage();
  await page.goto(PAGE_URL);
  expect(await page.locator("#app").innerText()).toContain("needs a newer browser");
});
