/** The HTML report credits each step and each message to the code that ran it. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { glomers } from "../utils/glomers.ts";
import { createLibraryProject } from "../utils/simulate-projects.ts";

const FILE = `${"long_folder_".repeat(12)}/${"long_name_".repeat(12)}.ts`;

/** Never resends a value. The trace guesses line 11 for a read's reply, but line 12 returns it. */
const SOURCE = `import { broadcast, type Node } from "@gossip-glomers/protocol";
export function server(node: Node): void {
  const seen = new Set<number>();
  node.serve(broadcast, {
    topology() {},
    broadcast({ message }) {
      if (seen.has(message)) return;
      seen.add(message);
      for (const peer of node.peers) node.send(peer, broadcast.broadcast, { message });
    },
    read() {
      return { messages: [...seen] };
    },
  });
}`;

async function renderLostValue(): Promise<string> {
  const folder = createLibraryProject({ [FILE]: SOURCE });
  const args =
    "test -w broadcast --node-count 2 --time-limit 8 --nemesis partition --nemesis-interval 2 --seed 1";
  const { code, out, err } = await glomers(folder, ...args.split(" "), "--module", FILE);
  expect(code, out + err).toBe(1);
  return readFileSync(join(folder, "store/latest/page.html"), "utf8");
}

/** The tests share one run. */
let html: string | undefined;

async function openLostValue(): Promise<Page> {
  html ??= await renderLostValue();
  const folder = createProject({ "page.html": html });
  const context = await createBrowserContext({ offline: true });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(pathToFileURL(join(folder, "page.html")).href);
  await page.locator("#run").waitFor();
  return page;
}

describe.runIf(hasBrowser)("the page of a lost value", () => {
  test("shows the wrong read's own handler, and cites one line for its reply", async () => {
    const page = await openLostValue();
    await page.locator(".story button.bad:not(.root-cause)").click();
    expect(await page.locator(".listing .place").allTextContents()).toEqual([expect.stringMatching(/:12$/)]);
    expect(await page.locator(".source .sender .place").textContent()).toBe("12");
    await expect.poll(() => page.locator("#messages .details").textContent()).toContain(`${FILE}:12`);

    // Only the first case is recorded, but the others must not contradict it.
    await page.getByRole("button", { name: "Next case" }).click();
    await page.getByText(/^Case 2 of/).waitFor();
    expect(await page.locator(".story").textContent()).not.toContain(".ts:11");
  });

  test("neither widens for a long source path, nor matches a filter against it", async () => {
    const page = await openLostValue();
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      for (const box of [page.locator("html"), page.locator(".listing")]) {
        await expect
          .poll(() => box.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth))
          .toBe(0);
      }
    }
    await page.getByLabel("Filter messages").fill("long_name");
    await expect.poll(() => page.locator("#messages [role=status]").textContent()).toMatch(/^0 of /);
  });
});
