/** Working through a step in a real browser. `src/lessons/steps.test.ts` covers every step without one. */

import { expect } from "vitest";
import { getStep } from "../src/lessons/steps.ts";
import { withOption } from "../src/workspace/options.ts";
import { encodeLink } from "../src/workspace/share-link.ts";
import { createWorkspace } from "../src/workspace/workspace.ts";
import { AWAIT_WITHOUT_CATCH, matchNeverReceived, NEVER_RECEIVED, SEND_ONCE } from "./expected-failures.ts";
import { browserTest, openIsolatedPage, openPage, PAGE_URL, servePage, waitForStatus } from "./page.ts";
import { editSolution } from "./run-in-node.ts";

browserTest(
  "a step leads from its failing node through hints and grading to its summary and the next step",
  async () => {
    const { page, errors } = await openPage(`${PAGE_URL}#3b`);
    await waitForStatus(page, matchNeverReceived("n1", "n2", "n3", "n4"));
    expect(await page.locator(".lesson").textContent()).toContain("Nodes share no memory");
    expect(await page.locator(".lesson").textContent()).not.toContain("node.send");
    for (const stage of ["Question", "Idea", "API", "Solution"]) {
      await page.getByRole("button", { name: `of 4: ${stage}` }).click();
      await page.locator(".hint:focus", { hasText: stage }).waitFor();
    }
    await page.getByRole("button", { name: "Reference" }).click();
    await page.getByRole("button", { name: "Task" }).click();
    expect(await page.locator(".hint").count()).toBe(4);
    await page.getByRole("button", { name: "Show a solution" }).click();
    await page.locator(".grade", { hasText: "Solved. This node passes the official test" }).waitFor();
    await page.locator(".step-summary", { hasText: /flooding.*packages\/broadcast/ }).waitFor();
    await waitForStatus(page, /^Solved/);
    expect(await page.locator(".lesson").textContent()).not.toContain("Nodes share no memory");
    await page.getByRole("button", { name: "(slowest)" }).click();
    await page.locator(".way", { hasText: /on all nodes after \d+ ms/ }).waitFor();
    await page.getByRole("button", { name: "Next: 3c" }).click();
    await waitForStatus(page, matchNeverReceived("n1", "n2", "n4"));
    expect(await page.evaluate(() => document.activeElement?.getAttribute("aria-label"))).toBe(
      "Lesson: Survive a partition",
    );
    expect(await page.locator(".hint").count()).toBe(0);
    expect(errors).toEqual([]);
  },
);

browserTest("the first result appears before the page has loaded, and early clicks take effect", async () => {
  const { promise: rest, resolve: sendRest } = Promise.withResolvers<void>();
  const { baseUrl, close } = await servePage(rest);
  const { page, errors } = await openIsolatedPage("about:blank");
  await page.goto(`${baseUrl}#3c`, { waitUntil: "commit" });
  await page.locator(".explanation .verdict", { hasText: "Invalid" }).waitFor();
  await page.getByRole("button", { name: "Download project" }).click();
  await page.getByRole("button", { name: "Show a solution" }).click();
  const download = page.waitForEvent("download");
  sendRest();
  expect((await download).suggestedFilename()).toBe("glomers-3c.zip");
  await page.locator(".explanation .verdict", { hasText: /^Valid/ }).waitFor();
  expect(errors).toEqual([]);
  await page.context().close();
  close();
});

browserTest("the page recovers from a storm, an unhandled rejection and a misplaced await", async () => {
  const step = getStep("1");
  const workspace = createWorkspace(step);
  const createLinkWith = (line: string): Promise<string> =>
    encodeLink({ ...workspace, code: workspace.code.replace("return", `${line}\n      return`) });
  const { page, errors } = await openPage(
    `${PAGE_URL}${await createLinkWith('for (;;) node.send("n0", { type: "x" }, {});')}`,
  );
  const markedLine = page.locator(".cm-line.has-note");
  const findNote = (text: string) => page.locator(`.cm-line.has-note[data-note*="${text}"]`);
  await page.locator(".explanation", { hasText: /too many messages.*from line \d/ }).waitFor();
  expect(await markedLine.count()).toBe(0);
  await page.goto(`${PAGE_URL}${await createLinkWith('Promise.reject(new Error("lost"));')}`);
  await findNote("rejected promise").waitFor();
  expect(await markedLine.textContent()).toContain("Promise.reject");
  await page.goto(`${PAGE_URL}${await createLinkWith("await null;")}`);
  await findNote("works only in a function").waitFor();
  expect(await markedLine.textContent()).toContain("await null;");
  await page.getByRole("button", { name: "Show a solution" }).click();
  await waitForStatus(page, /valid|Solved/);
  expect(errors).toEqual([]);
});

browserTest(
  "an rpc that is retried for ever because of a slip is stopped at the slip",
  { tags: "nightly" },
  async () => {
    const code = editSolution("3c", [
      "src) sendUntilAcknowledged(neighbour,",
      "src) sendUntilAcknowledged(neighbours,",
    ]);
    const { page } = await openPage(
      `${PAGE_URL}${await encodeLink({ ...createWorkspace(getStep("3c")), code })}`,
    );
    await page.locator(".explanation", { hasText: "The destination must be one name" }).waitFor();
    await page.locator(".cm-line.has-note", { hasText: "sendUntilAcknowledged(neighbours" }).waitFor();
  },
);

browserTest("an uncaught rpc timeout is marked, with advice", async () => {
  const step = getStep("3c");
  const workspace = createWorkspace(step);
  const code = editSolution("3c", AWAIT_WITHOUT_CATCH);
  const { page } = await openPage(`${PAGE_URL}${await encodeLink({ ...workspace, code })}`);
  await page
    .locator(".explanation", { hasText: /“broadcast” request to .* timed out.*Catch the error/ })
    .waitFor();
  await page.locator(".cm-line.has-note", { hasText: "node.rpc(" }).waitFor();
});

browserTest(
  "a slow run hides the last result, and a failed extra test can be shown",
  { tags: "nightly" },
  async () => {
    const step = getStep("3d");
    const { page, errors } = await openPage(`${PAGE_URL}#3d`);
    await waitForStatus(page, /the limit is 30/);
    // The worker never receives the next request, so the run is slow on any machine.
    await page.evaluate(() => {
      const { postMessage } = Worker.prototype;
      Worker.prototype.postMessage = function (message: unknown) {
        const isWorkerScript = message instanceof Blob;
        if (isWorkerScript) postMessage.call(this, message);
        else Object.assign(Worker.prototype, { postMessage });
      };
    });
    await page.getByRole("button", { name: "Settings" }).click();
    await page.getByRole("button", { name: "New seed" }).click();
    const running = page.locator(".explanation", { hasText: /^Running 25 nodes for 3 seconds …$/ });
    await page.locator("body", { has: running, hasNot: page.locator(".limits b") }).waitFor();
    const code = editSolution("3d", ...SEND_ONCE);
    // One second is enough, and takes a third of the time.
    const options = withOption(step.options, "--time-limit", "1");
    await page.goto(`${PAGE_URL}${await encodeLink({ ...createWorkspace(step), code, options })}`);
    await page.getByRole("button", { name: "Show that run" }).click();
    await page.locator(".grade", { hasText: "n0 is partitioned from the other nodes" }).waitFor();
    await page.locator(".explanation h1", { hasText: NEVER_RECEIVED }).waitFor();
    await page.locator(".cm-line.has-note", { hasText: "node.send(" }).waitFor();
    await page.getByRole("button", { name: "Remove partition" }).click();
    await page.getByRole("button", { name: "Show that run" }).click();
    await page.locator(".explanation .verdict", { hasText: "Invalid" }).waitFor();
    expect(errors).toEqual([]);
  },
);

browserTest(
  "grading outlives leaving the step, a solved step stays solved, and an edit ends a preview",
  { tags: "nightly" },
  async () => {
    const { page, errors } = await openPage(`${PAGE_URL}#3a`);
    // The page clicks by itself, because a click from the test might come after grading has ended.
    await page.evaluate(() => {
      new MutationObserver((_, observer) => {
        if (document.querySelector(".grade") === null) return;
        observer.disconnect();
        document.querySelector<HTMLElement>(".steps button:nth-child(2)")?.click();
      }).observe(document.body, { childList: true, subtree: true });
    });
    await page.getByRole("button", { name: "Show a solution" }).click();
    await page.getByRole("heading", { name: "Forward every value" }).waitFor();
    await page.locator(".steps button", { hasText: "3a" }).locator(".check-mark").click();
    await page.locator(".grade", { hasText: "Solved." }).waitFor();
    // This node passes the short runs, but not the official one, which lasts more than 15 s.
    await page.locator(".cm-line", { hasText: "seen.add(message);" }).click();
    await page.keyboard.press("Home");
    await page.keyboard.insertText("if (Date.now() < (seen.since ??= Date.now()) + 15_000) ");
    const waitForSettings = (text: string) =>
      page.locator(".explanation header", { hasText: text }).waitFor();
    await page.getByRole("button", { name: "Show that run" }).click();
    await waitForSettings("20 s");
    await page.locator(".steps button", { hasText: "3a" }).locator(".check-mark").waitFor();
    await page.locator(".cm-content").click();
    await page.keyboard.press("ControlOrMeta+z");
    await page.keyboard.type(" ");
    await waitForSettings("10 s");
    expect(errors).toEqual([]);
  },
);
