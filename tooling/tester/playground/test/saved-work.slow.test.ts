/** The ways in which a learner could lose code or settings, in a real browser. */

import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { getSolution } from "../src/lessons/sources.ts";
import { getStep } from "../src/lessons/steps.ts";
import { withOption, withPartition } from "../src/workspace/options.ts";
import { encodeLink } from "../src/workspace/share-link.ts";
import { createWorkspace } from "../src/workspace/workspace.ts";
import {
  browserTest,
  IDLE_PAGE_URL,
  openIsolatedPage,
  openPage,
  PAGE_URL,
  readCode,
  servePage,
  waitForStatus,
} from "./page.ts";

function press(page: Page, name: string): Promise<void> {
  return page.getByRole("button", { name, exact: true }).click();
}

async function prependText(page: Page, text: string): Promise<void> {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText(text);
}

async function replaceCode(page: Page, button: "Show a solution" | "Reset code"): Promise<void> {
  const before = await readCode(page);
  await press(page, button);
  await expect.poll(() => readCode(page)).not.toBe(before);
}

/** Restores the version at an index in the list, or else the preselected one, and expects its first line. */
async function expectToRestore(page: Page, firstLine: string, index?: number): Promise<void> {
  await press(page, "Restore my code");
  if (index !== undefined) await page.getByRole("radio").nth(index).check();
  await press(page, "Restore this version");
  await expect.poll(async () => (await readCode(page)).split("\n")[0]).toBe(firstLine);
}

async function setField(page: Page, label: string, text: string): Promise<void> {
  const field = page.getByRole("textbox", { name: label, exact: true });
  await field.fill(text);
  await field.press("Enter");
}

browserTest("code is restored after an edited solution, a reset and an edited link", async () => {
  const { page, errors } = await openPage(`${IDLE_PAGE_URL}#1`);
  await prependText(page, "// mine\n");
  await page.getByRole("button", { name: "Show a solution" }).dblclick();
  await expect.poll(() => readCode(page)).toBe(getSolution(getStep("1")));
  await prependText(page, " ");
  await replaceCode(page, "Reset code");
  await expectToRestore(page, "// mine");

  await page.goto(
    `${IDLE_PAGE_URL}${await encodeLink({ ...createWorkspace(getStep("1")), code: "// theirs" })}`,
  );
  await page.getByText("You opened a link.").waitFor();
  await prependText(page, "// comment\n");
  await page.reload();
  await page.getByText("You opened a link.").waitFor();
  expect(await readCode(page)).toBe("// comment\n// theirs");
  await replaceCode(page, "Show a solution");
  await page.reload();
  await expectToRestore(page, "// mine");
  await expectToRestore(page, "// comment", 0);
  expect(errors).toEqual([]);
});

browserTest("revealed hints and the user's shared code stay as they were after a reload", async () => {
  const { page, errors } = await openPage(`${IDLE_PAGE_URL}#1`);
  await press(page, "Hint 1 of 4: Question");
  await prependText(page, "// mine\n");
  await page.evaluate(() => localStorage.setItem("glomers editor 1", "// another tab"));
  await press(page, "Share");
  await page.waitForURL(/#1=/);
  await page.reload();
  await page.getByRole("button", { name: "Hint 2 of 4" }).waitFor();
  expect(await readCode(page)).toMatch(/^\/\/ mine/);
  expect(await page.getByText("You opened a link.").count()).toBe(0);
  expect(errors).toEqual([]);
});

browserTest("the versions of two tabs can both be restored", { tags: "nightly" }, async () => {
  const { baseUrl, close } = await servePage();
  const { page: first } = await openIsolatedPage(`${baseUrl}#1`);
  onTestFinished(() => first.context().close().then(close));
  await prependText(first, "// old\n");
  const second = await first.context().newPage();
  await second.goto(`${baseUrl}#1`);
  await prependText(first, "// new\n");
  await replaceCode(first, "Show a solution");
  await replaceCode(second, "Show a solution");
  await expectToRestore(first, "// new");
  await expectToRestore(first, "// old");
});

browserTest("if the browser refuses to save, the page says so and keeps the code in memory", async () => {
  const { page, errors } = await openIsolatedPage(`${IDLE_PAGE_URL}#1`);
  onTestFinished(() => page.context().close());
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("The storage is full", "QuotaExceededError");
    };
  });
  await prependText(page, "// mine\n");
  await replaceCode(page, "Show a solution");
  await page.getByRole("alert").getByText("cannot save your work").waitFor();
  await expectToRestore(page, "// mine");
  expect(errors).toEqual([]);
});

browserTest("a damaged link says so, and someone's passing link does not solve the step", async () => {
  const step = getStep("1");
  const link = await encodeLink({ ...createWorkspace(step), code: `// theirs\n${getSolution(step)}` });
  const { page, errors } = await openPage(`${PAGE_URL}${link.slice(0, -20)}`);
  await page.getByRole("alert").getByText("This link is damaged.").waitFor();
  await page.goto(`${PAGE_URL}${link}`);
  await waitForStatus(page, /^Passed/);
  expect(await page.locator(".check-mark").count()).toBe(0);
  await press(page, "Back to my code");
  await expect.poll(() => readCode(page)).toBe(createWorkspace(step).code);
  expect(errors).toEqual([]);
});

browserTest("a link opens its own run, and a failed test appears only on request", async () => {
  const workspace = createWorkspace(getStep("3c"));
  const options = withOption(withPartition(workspace.options, null), "--latency", "77");
  const { page } = await openPage(`${PAGE_URL}${await encodeLink({ ...workspace, options, seed: 4 })}`);
  const expectSharedRun = async (): Promise<void> => {
    await page.getByRole("button", { name: "Show that run" }).waitFor();
    await page.locator(".explanation header", { hasText: /77 ms.*seed 4/ }).waitFor();
    await page.locator(".explanation .verdict", { hasText: /^Valid/ }).waitFor();
  };
  await expectSharedRun();
  await press(page, "Show that run");
  await page.locator(".explanation .verdict", { hasText: "Invalid" }).waitFor();
  await press(page, "Back to my run");
  await expectSharedRun();
});

browserTest("settings enforce their ranges, adapt the partition, and survive a reload", async () => {
  const { page, errors } = await openPage(`${PAGE_URL}#3c`);
  await press(page, "Settings");
  await setField(page, "Duration", "99999999999");
  await page.getByText("Duration must be a whole number from 1 to 60 s. The run still uses 10.").waitFor();
  await setField(page, "Nodes", "abc");
  await page.getByText("Nodes must be a whole number from 1 to").waitFor();
  await setField(page, "Nodes", "3");
  await setField(page, "Duration", "1");
  await setField(page, "Seed", "12345");
  const header = page.locator(".explanation header", { hasText: /3 nodes.*seed 12345/ });
  await header.waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
  await page.reload();
  await header.waitFor();
  await page.getByRole("button", { name: "Remove partition" }).waitFor();
  await press(page, "Settings");
  await setField(page, "Latency", "abc");
  await press(page, "Use the defaults");
  await page.locator(".explanation header", { hasText: /5 nodes.*seed 3/ }).waitFor();
  expect(await page.getByRole("textbox", { name: "Latency" }).inputValue()).toBe("20");
  expect(errors).toEqual([]);
});

browserTest("a link with a setting out of range opens, and names the range", async () => {
  const workspace = { ...createWorkspace(getStep("1")), code: "(" };
  const options = withOption(workspace.options, "--time-limit", "99999999999");
  const { page, errors } = await openPage(`${PAGE_URL}${await encodeLink({ ...workspace, options })}`);
  await page.getByText("Duration is outside the range of 1 to 60 s").waitFor();
  await page.locator(".timeline svg").waitFor();
  expect(errors).toEqual([]);
});

browserTest("a step gets its check mark even if another step is graded meanwhile", async () => {
  const { page, errors } = await openPage(`${PAGE_URL}#3a`);
  await page.evaluate((code) => localStorage.setItem("glomers editor 1", code), getSolution(getStep("1")));
  // The page clicks by itself, because a click from the test might come after grading has ended.
  await page.evaluate(() => {
    new MutationObserver((_, observer) => {
      if (document.querySelector(".grade") === null) return;
      observer.disconnect();
      document.querySelector<HTMLElement>(".top-bar nav button")?.click();
    }).observe(document.body, { childList: true, subtree: true });
  });
  await press(page, "Show a solution");
  await page.locator(".top-bar nav button", { hasText: "Echo" }).locator(".check-mark").waitFor();
  expect(await page.evaluate(() => localStorage.getItem("glomers passed 3a"))).toBe(
    getSolution(getStep("3a")),
  );
  expect(errors).toEqual([]);
});
