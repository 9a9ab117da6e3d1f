/** Editing, partitioning, sharing and navigation, including by keyboard and with a screen reader. */

import { createRequire } from "node:module";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { getStep } from "../src/lessons/steps.ts";
import { decodeLink, encodeLink } from "../src/workspace/share-link.ts";
import { createWorkspace } from "../src/workspace/workspace.ts";
import { NEVER_RECEIVED } from "./expected-failures.ts";
import {
  browserTest,
  IDLE_PAGE_URL,
  openIsolatedPage,
  openPage,
  PAGE_URL,
  readCode,
  waitForStatus,
} from "./page.ts";
import { RELEASED_LINKS } from "./released-links.ts";

const hasFocusWithin = (page: Page, selector: string): Promise<boolean> =>
  page.evaluate((wanted) => document.activeElement?.closest(wanted) != null, selector);

browserTest("text typed at the end of a line with a note stays on that line", async () => {
  // This node's marked line does not wrap, so the end of its first row is the end of the line.
  const { page } = await openPage(`${PAGE_URL}${RELEASED_LINKS.starterOf3c}`);
  const markedLine = page.locator(".cm-line.has-note");
  await markedLine.waitFor();
  const before = (await readCode(page)).split("\n");
  const { width = 0, height = 0 } = (await markedLine.boundingBox()) ?? {};
  // Click once after the code, and once on the note itself.
  await markedLine.click({ position: { x: width - 4, y: 8 } });
  await page.keyboard.type(" //");
  await markedLine.click({ position: { x: width - 4, y: height - 6 } });
  await page.keyboard.type(" two");
  const after = (await readCode(page)).split("\n");
  expect(after).toHaveLength(before.length);
  const changed = after.filter((line, index) => line !== before[index]);
  expect(changed).toEqual([expect.stringMatching(/^ +node\.send\(.* \/\/ two$/)]);
});

browserTest("a new explanation scrolls to the top, and an error in the code replaces it", async () => {
  const { page } = await openPage(`${PAGE_URL}#3b`);
  await page.getByText("Values by node").waitFor();
  const panel = page.locator(".run-panel");
  await panel.evaluate((element) => element.scrollTo(0, 300));
  expect(await panel.evaluate(({ scrollTop }) => scrollTop)).toBe(300);
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByRole("button", { name: "New seed" }).click();
  await page.locator(".explanation header", { hasText: "seed 4" }).waitFor();
  expect(await panel.evaluate(({ scrollTop }) => scrollTop)).toBe(0);

  const headline = page.locator(".explanation h1");
  await headline.filter({ hasText: NEVER_RECEIVED }).waitFor();
  await page.locator(".cm-line", { hasText: "seen.add(message);" }).click();
  await page.keyboard.press("End");
  await page.keyboard.type("\nnode.send(other");
  await page.locator('.cm-line.has-note[data-note="other is not defined"]').waitFor();
  await headline.filter({ hasText: "other is not defined" }).waitFor();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.type("try { broadcast.");
  await page.locator(".cm-tooltip-autocomplete", { hasText: "topology" }).waitFor();
  await page.keyboard.type("read;");
  await page.locator('.cm-line.has-note[data-note*="Missing catch"]').waitFor();
  await headline.filter({ hasText: "Missing catch" }).waitFor();
});

browserTest(
  "the keyboard alone can edit the partition, tab through the editor and undo a solution",
  async () => {
    const { page, errors } = await openPage(`${PAGE_URL}#3b`);
    await waitForStatus(page, NEVER_RECEIVED);
    await page.getByRole("button", { name: "Add partition" }).focus();
    await page.keyboard.press("Enter");
    const startSlider = page.getByRole("slider", { name: /Partition start/ });
    await startSlider.focus();
    const from = Number(await startSlider.getAttribute("aria-valuenow"));
    await page.keyboard.press("ArrowRight");
    await expect
      .poll(async () => Number(await startSlider.getAttribute("aria-valuenow")))
      .toBeCloseTo(from + 0.1);
    await page.getByRole("button", { name: "n0: move to the other side of the partition" }).focus();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    const readPressed = (name: string) =>
      page.getByRole("button", { name: `${name}: move to` }).getAttribute("aria-pressed");
    await expect
      .poll(async () => [await readPressed("n1"), await readPressed("n2")])
      .toEqual(["true", "false"]);

    const ownCode = await readCode(page);
    await page.getByRole("button", { name: "Show a solution" }).focus();
    await page.keyboard.press("Enter");
    await expect.poll(() => readCode(page)).not.toBe(ownCode);
    // The button is now disabled. From the panel, Tab moves into the editor and out again.
    expect(await hasFocusWithin(page, ".code")).toBe(true);
    while (!(await hasFocusWithin(page, ".editor"))) await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    expect(await hasFocusWithin(page, ".editor")).toBe(false);
    await page.keyboard.press("Shift+Tab");
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(() => readCode(page)).toBe(ownCode);
    // After an edit, Tab indents until Escape is pressed.
    await page.keyboard.press("Tab");
    expect(await hasFocusWithin(page, ".editor")).toBe(true);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    expect(await hasFocusWithin(page, ".editor")).toBe(false);
    expect(errors).toEqual([]);
  },
);

browserTest("code survives back, forward, reload and a shared link", async () => {
  const { page } = await openPage(`${IDLE_PAGE_URL}#1`);
  await page.getByRole("button", { name: "2 Unique IDs" }).click();
  await page.getByRole("heading", { name: "Generate unique IDs" }).waitFor();
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText("// mine\n");
  const ownLine = page.locator(".cm-line", { hasText: "// mine" });
  await page.goBack();
  await page.getByRole("heading", { name: "Echo a message" }).waitFor();
  await page.goForward();
  await ownLine.waitFor();
  await page.reload();
  await ownLine.waitFor();
  await page.getByRole("button", { name: "Share" }).click();
  await expect.poll(() => page.url()).toContain("#2=4.");
  // This clears the storage, so only the link has the code.
  await openPage(page.url());
  await ownLine.waitFor();
});

browserTest("a link that opens in the same tab leaves the learner's saved code alone", async () => {
  const { page } = await openPage(`${IDLE_PAGE_URL}#1`);
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText("// mine\n");
  const workspace = createWorkspace(getStep("1"));
  await page.goto(
    `${IDLE_PAGE_URL}${await encodeLink({ ...workspace, code: `// theirs\n${workspace.code}` })}`,
  );
  await page.locator(".cm-line", { hasText: "// theirs" }).waitFor();
  expect(await page.evaluate(() => localStorage.getItem("glomers editor 1"))).toContain("// mine");
});

browserTest(
  "JavaScript that an earlier release saved opens, runs, and leaves the learner's node alone",
  async () => {
    const { code = "" } = (await decodeLink(RELEASED_LINKS.solutionOf3c)) ?? {};
    const { page, errors } = await openPage(`${PAGE_URL}#3c`);
    // The learner had pressed "Show a solution".
    await page.evaluate((solution) => {
      localStorage.setItem("glomers code 3c", solution);
      localStorage.setItem("glomers earlier 3c", "// mine");
    }, code);
    await page.reload();
    await waitForStatus(page, /^Solved/);
    expect(await readCode(page)).toBe(code);
    await page.getByRole("button", { name: "Reset code" }).click();
    await page.getByRole("button", { name: "Restore my code" }).click();
    await page.getByRole("button", { name: "Restore this version" }).click();
    await expect.poll(() => readCode(page)).toBe("// mine");
    expect(errors).toEqual([]);
  },
);

browserTest("a phone shows the name, Share and the current challenge without scrolling", async () => {
  const width = 390;
  const { page } = await openIsolatedPage(`${IDLE_PAGE_URL}#6a`, { viewport: { width, height: 844 } });
  for (const text of ["Gossip Glomers", "Share", "Download project", "6 Transactions"]) {
    const element = page.locator(".top-bar").getByText(text, { exact: true });
    await expect
      .poll(async () => {
        const box = await element.boundingBox();
        return box !== null && box.width > 20 && box.x >= 0 && Math.floor(box.x + box.width) <= width;
      })
      .toBe(true);
  }
  await page.context().close();
});

browserTest(
  "on a laptop, the next hint is in view below the longest tasks, and so is each new hint",
  { tags: "nightly" },
  async () => {
    const { page } = await openIsolatedPage("about:blank", { viewport: { width: 1366, height: 800 } });
    const isUncovered = (selector: string): Promise<boolean> =>
      page.locator(selector).evaluate((element) => {
        const { left, bottom } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(left + 5, bottom - 3));
      });
    for (const stepId of ["3d", "3e"]) {
      await page.goto(`${PAGE_URL}#${stepId}`);
      await page.locator(".steps [aria-current]", { hasText: stepId }).waitFor();
      await page.locator(".lesson .aside").waitFor();
      expect(await isUncovered(".next-hint button")).toBe(true);
      await page.locator(".next-hint button").click();
      await expect.poll(() => isUncovered(".hint")).toBe(true);
      expect(await isUncovered(".next-hint button")).toBe(true);
    }
    await page.context().close();
  },
);

browserTest("on a small laptop, the requirements are in view, and the panes can be resized", async () => {
  const { page, errors } = await openIsolatedPage(`${IDLE_PAGE_URL}#3d`, {
    viewport: { width: 1366, height: 650 },
  });
  const measure = (selector: string): Promise<DOMRect> =>
    page.locator(selector).evaluate((element) => element.getBoundingClientRect().toJSON());
  await page.locator(".lesson .aside").waitFor();
  expect((await measure(".limits")).bottom).toBeLessThanOrEqual((await measure(".next-hint")).top);
  const initial = await measure(".editor");

  const heightHandle = page.getByRole("separator", { name: "Height" });
  await heightHandle.press("ArrowUp");
  expect((await measure(".editor")).height).toBeGreaterThan(initial.height);
  await heightHandle.press("Enter");
  expect((await measure(".editor")).height).toBe(initial.height);

  const widthHandle = page.getByRole("separator", { name: "Width" });
  await widthHandle.hover();
  await page.mouse.down();
  await page.mouse.move(683, 300);
  await page.mouse.up();
  await page.mouse.move(900, 300);
  await expect.poll(() => widthHandle.getAttribute("aria-valuenow")).toBe("50");
  await widthHandle.press("ArrowRight");
  await expect.poll(() => widthHandle.getAttribute("aria-valuenow")).toBe("55");

  await page.getByRole("button", { name: "Collapse" }).press("Enter");
  expect(await page.locator(".limits").isVisible()).toBe(false);
  expect((await measure(".editor")).height).toBeGreaterThan(500);

  // A phone has no button to expand the task again.
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await page.locator(".limits").isVisible()).toBe(true);
  expect(await page.getByRole("separator").count()).toBe(0);
  expect(errors).toEqual([]);
  await page.context().close();
});

const AXE_PATH = createRequire(import.meta.url).resolve("axe-core");

type State = readonly [name: string, enter: () => Promise<unknown>];

browserTest("axe finds no accessibility violation in any state of the page", async () => {
  // The page's Content Security Policy would block axe.
  const { page } = await openIsolatedPage(`${PAGE_URL}#3c`, { bypassCSP: true });
  await page.addScriptTag({ path: AXE_PATH });
  const findViolations = (runOnly?: readonly string[]): Promise<readonly string[]> =>
    page.evaluate(async (runOnly) => {
      const { axe } = globalThis as unknown as {
        readonly axe: {
          run(options: object): Promise<{ violations: { id: string; nodes: { target: unknown }[] }[] }>;
        };
      };
      const { violations } = await axe.run({ resultTypes: ["violations"], ...(runOnly && { runOnly }) });
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target).join(", ")}`);
    }, runOnly);
  const press = (name: string): Promise<void> =>
    page.getByRole("button", { name, exact: true }).last().click();
  const firstStates: readonly State[] = [
    ["a failing run", () => page.locator(".cm-line.has-note").waitFor()],
    ["dark", () => page.emulateMedia({ colorScheme: "dark" })],
  ];
  const furtherStates: readonly State[] = [
    ["the reference and the settings", () => press("Reference").then(() => press("Settings"))],
    [
      "the list of versions",
      async () => {
        await page.locator(".cm-content").press("Space");
        await press("Reset code");
        await press("Restore my code");
      },
    ],
    ["the messages", () => press("Cancel").then(() => press("Messages"))],
    ["at 200 %", () => page.setViewportSize({ width: 720, height: 450 })],
    [
      "a lesson on a phone",
      () => page.setViewportSize({ width: 390, height: 844 }).then(() => press("Task")),
    ],
    ["code on a phone", () => press("Code")],
    [
      "a good run",
      () => press("Show a solution").then(() => page.locator(".grade").waitFor({ state: "attached" })),
    ],
    ["a run on a phone", () => press("Run")],
    [
      "a run that cannot be judged",
      async () => {
        const file = { name: "a.zip", mimeType: "application/zip", buffer: Buffer.from("") };
        await page.locator("input[type=file]").setInputFiles(file);
        await page.locator(".upload-bar").waitFor();
      },
    ],
  ];
  for (const [name, enter] of [...firstStates, ...includeIfNightly(...furtherStates)]) {
    await enter();
    // Only the colours differ from the state before.
    const rules = name === "dark" ? ["color-contrast", "link-in-text-block"] : undefined;
    expect(await findViolations(rules), name).toEqual([]);
  }
  await page.context().close();
});
