/** Tests the HTML report in a real browser, opened from a file and without a network. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import {
  inVirtualTime,
  type JudgedRun,
  parseTestArguments,
  runAndJudge,
  type Server,
  workloadNames,
} from "@gossip-glomers/engine";
import {
  checkRun,
  NO_OVERRIDES,
  printTrace,
  readJudgedRun,
  toJudgedRun,
} from "@gossip-glomers/engine/stored";
import { unreplicatedNodes } from "@gossip-glomers/engine/testing";
import { broadcast, echo, type Node, RpcError } from "@gossip-glomers/protocol";
import { buildPageData } from "@gossip-glomers/report";
import { readTitle, renderPage } from "@gossip-glomers/report/html";
import { describeExecution } from "@gossip-glomers/report/terminal";
import { writeCodeFile } from "@gossip-glomers/runner/store/code-file";
import { writePartFile } from "@gossip-glomers/runner/store/part-file";
import { renderRunPage, writePage } from "@gossip-glomers/runner/store/write-page";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { type Execution, runOfEvents } from "@gossip-glomers/trace";
import { disk } from "@gossip-glomers/trace/store";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { retryingBroadcast, sendOnceBroadcast } from "../../src/commands/demo-servers.ts";
import { ANY_PHRASE, ANY_WORD, toPattern } from "../utils/wording.ts";

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
const PARTITIONS = "--rate 10 --time-limit 10 --latency 20 --nemesis partition --nemesis-interval 4";

const folder = mkdtempSync(join(tmpdir(), "glomers-pages-"));
const browserErrors: string[] = [];
let context: BrowserContext | undefined;
/** Shared by all tests, because opening a tab takes longer than most of them. */
let page: Page;

beforeAll(async () => {
  if (!hasBrowser) return;
  context = await createBrowserContext({ offline: true });
  page = await context.newPage();
  page.on("console", (message) => browserErrors.push(message.text()));
  page.on("pageerror", ({ message }) => browserErrors.push(message));
  page.on("request", (request) => {
    if (!/^(?:file|data|blob):/.test(request.url())) browserErrors.push(`Requested ${request.url()}`);
  });
});
afterEach(() => {
  expect(browserErrors.splice(0), "console messages, errors and requests").toEqual([]);
});
afterAll(async () => {
  await context?.close();
  rmSync(folder, { recursive: true, force: true });
});

let pageCount = 0;

async function runServer(server: Server, args: string): Promise<JudgedRun> {
  const options = parseTestArguments([...args.split(" "), "--module", "any"]);
  const ending = await runAndJudge({
    options,
    seed: 3,
    environment: inVirtualTime(server),
    again: `glomers test ${args}`,
  });
  if (ending.kind === "crashed") throw new Error(ending.reason);
  return ending.judged;
}

/** Returns the URL of the saved page. */
function savePage(html: string): string {
  const path = join(folder, `${pageCount++}.html`);
  writeFileSync(path, html);
  return pathToFileURL(path).href;
}

/** Runs a server in virtual time and writes the run's page. Returns its URL. */
async function runAndWritePage(server: Server, args: string): Promise<string> {
  return savePage(renderRunPage(folder, await runServer(server, args)));
}

let lostValueHtml: string | undefined;

/** Returns the URL of a new page about a lost value. The tests that only read it share one run. */
async function writeLostValuePage(): Promise<string> {
  lostValueHtml ??= renderRunPage(
    folder,
    await runServer(sendOnceBroadcast, `-w broadcast --node-count 5 ${PARTITIONS}`),
  );
  return savePage(lostValueHtml);
}

function copyMaelstromRun(name: string): string {
  // The folder's name may be the only record of the workload.
  const run = join(mkdtempSync(join(folder, "maelstrom-")), name);
  cpSync(join(MAELSTROM_RUNS, name), run, { recursive: true });
  return run;
}

function openStoredRun(run: string): Promise<void> {
  return open(writePage(run, readJudgedRun(run, disk)) ?? "");
}

/** The run is valid only on a single node. */
async function runUniqueIds(nodeCount: number): Promise<JudgedRun> {
  const args = `-w unique-ids --node-count ${nodeCount} --time-limit 1 --rate 10 --module any`;
  const options = parseTestArguments(args.split(" "));
  const environment = inVirtualTime(unreplicatedNodes["unique-ids"]);
  const ending = await runAndJudge({ options, seed: 3, environment });
  if (ending.kind === "crashed") throw new Error(ending.reason);
  return ending.judged;
}

async function open(url: string, viewport = DESKTOP): Promise<void> {
  await page.setViewportSize(viewport);
  await page.goto(url);
  // This section appears last, once the trace is loaded.
  await page.getByRole("heading", { name: "Timeline" }).waitFor();
}

/** Returns the rule and the element of each accessibility violation that axe finds. */
async function findViolations(): Promise<readonly string[]> {
  // The page's content security policy would block axe in a script element.
  await page.evaluate(AXE);
  return page.evaluate(async () => {
    const { violations } = await Reflect.get(globalThis, "axe").run({ resultTypes: ["violations"] });
    return violations.flatMap(({ id, nodes }: { id: string; nodes: { html: string }[] }) =>
      nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`),
    );
  });
}

function readHeadline(): Promise<string | null> {
  return page.locator("h1").textContent();
}

/** Whether the active step, initially the root cause, is visible without scrolling. */
async function isStepOnFirstScreen(): Promise<boolean> {
  const box = await page.locator(".story [aria-pressed=true]").boundingBox();
  const height = page.viewportSize()?.height ?? 0;
  return box !== null && box.y >= 0 && box.y + box.height <= height;
}

/** Moves the pointer across the timeline until it is on a message, and clicks. */
async function clickMessage(): Promise<void> {
  const timeline = page.getByRole("application");
  await timeline.scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await timeline.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const card = page.locator(".card", { hasText: /^Message/ });
  for (let offset = 80; offset < width; offset += 6) {
    // This height is between two lanes, where only messages are.
    await page.mouse.move(x + offset, y + height - 46);
    if ((await card.count()) > 0) break;
  }
  await page.mouse.down();
  await page.mouse.up();
  await card.waitFor();
}

function overflowsHorizontally(): Promise<boolean> {
  return page
    .locator("body")
    .evaluate((body) => body.scrollWidth > body.ownerDocument.documentElement.clientWidth);
}

describe.runIf(hasBrowser)("the page", () => {
  it("keeps its headline in an old browser, and says which versions it needs", async () => {
    const tab = await page.context().newPage();
    await tab.addInitScript(() => Reflect.deleteProperty(Map.prototype, "getOrInsertComputed"));
    await tab.goto(savePage(renderRunPage(folder, await runUniqueIds(2))));
    expect(await tab.locator("#page").innerText()).toMatch(/Duplicate ID.*needs a newer browser/s);
    await tab.close();
  });

  it("of a model's failure shows the order that leads to it, with the clients' values as text", async () => {
    const markup = "<img src=x>";
    const puts = Array.from({ length: 30 }, (_, number) => ["put", `${markup}${number}`]);
    const lines = [...puts, ["get", "stale"]].flatMap(([f, value]) =>
      ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f, value: ["k", value] })),
    );
    const file = join(folder, "kv.json");
    writeFileSync(file, lines.join("\n"));
    const checked = checkRun(file, { ...NO_OVERRIDES, workload: "kv" }, disk);
    writeFileSync(`${file}.html`, renderRunPage(file, toJudgedRun(checked)));
    await open(pathToFileURL(`${file}.html`).href);

    // The history has no times.
    expect(await page.locator("body").innerText()).not.toMatch(/\d\s(s|ms|µs|ns)\b|0\.000/);
    const rows = page.locator(".linearization tr.linearized");
    expect(await rows.count()).toBe(8);
    expect(await rows.last().locator("td").last().textContent()).toBe(`"${markup}29"`);
    expect(await page.locator(".linearization tr.blocked").first().textContent()).toContain('"stale"');
    await page.getByRole("button", { name: "22 more" }).click();
    await expect.poll(() => rows.count()).toBe(30);
    // The drawing lies over the table, so their lines must coincide.
    const row = await rows.last().boundingBox();
    const dot = await page.locator(".linearization circle").last().boundingBox();
    expect(row && dot && Math.abs(row.y + row.height / 2 - dot.y - dot.height / 2)).toBeLessThan(2);
    expect(await findViolations()).toEqual([]);
    await page.setViewportSize(PHONE);
    await expect.poll(overflowsHorizontally).toBe(false);
  });

  it.each(workloadNames.flatMap((name) => (name === "txn-list-append" ? [name] : includeIfNightly(name))))(
    "of %s has a headline, and shows the failing step on the first screen",
    async (workload) => {
      const args = `-w ${workload} --concurrency 6 --rate 20 --time-limit 3 --latency 5`;
      const valid = await runAndWritePage(unreplicatedNodes[workload], `${args} --node-count 1`);
      expect(readTitle(readFileSync(fileURLToPath(valid), "utf8"))).toMatch(/\w.*\.$/);

      await open(await runAndWritePage(unreplicatedNodes[workload], `${args} --node-count 3`));
      expect(await page.locator(".verdict").textContent()).toBe("Invalid");
      expect(await readHeadline()).toMatch(/\w.*\.$/);
      expect(await isStepOnFirstScreen()).toBe(true);
      await page.setViewportSize(PHONE);
      await page.locator(".story.narrow").waitFor();
      expect(await isStepOnFirstScreen()).toBe(true);
      expect(await overflowsHorizontally()).toBe(false);
    },
  );

  it("explains a lost value accessibly, on a desktop and on a phone", async () => {
    const url = await writeLostValuePage();
    for (const viewport of [DESKTOP, PHONE]) {
      await open(url, viewport);
      expect(await page.locator(".story [aria-pressed=true]").textContent()).toMatch(
        toPattern(phrase("step-but-lost", { step: ANY_PHRASE })),
      );
      expect(await isStepOnFirstScreen()).toBe(true);
      expect(await findViolations()).toEqual([]);
    }
  });

  it("shows the propagation of a value through 25 nodes", async () => {
    await open(
      await runAndWritePage(retryingBroadcast, `-w broadcast --node-count 25 ${PARTITIONS} --rate 3`),
    );
    expect(await readHeadline()).toMatch(/\b25\b.*\bpartition/);
    await page.getByRole("button", { name: "(fastest)" }).click();
    await page.waitForURL(/#value=/);
    expect(await findViolations()).toEqual([]);
  });

  it.each(["broadcast/013", ...includeIfNightly("echo/012", "echo/015", "txn-rw-register/001")])(
    "shows a run of the real Maelstrom, %s",
    async (name) => {
      await openStoredRun(copyMaelstromRun(name));
      expect(await readHeadline()).toMatch(/\w.*\.$/);
    },
  );

  it("responds to the pointer, the keyboard and the URL", async () => {
    await open(await writeLostValuePage());
    const details = page.locator(".telling .details .title");
    const steps = page.locator(".story li");

    const rootCause = await details.textContent();
    await steps.first().hover();
    expect(await details.textContent()).toMatch(/^Operation/);
    await page.mouse.move(0, 0);
    expect(await details.textContent()).toBe(rootCause);
    await steps.first().click();
    await page.mouse.move(0, 0);
    expect(await details.textContent()).toMatch(/^Operation/);

    await page.keyboard.press("n");
    await page.keyboard.press("n");
    expect(await page.locator(".story li.unrevealed").count()).toBe((await steps.count()) - 2);
    await page.keyboard.press("p");
    expect(await page.getByText(/^1 of \d+$/).count()).toBe(1);
    await page.keyboard.press("Escape");
    expect(await page.locator(".story li.unrevealed").count()).toBe(0);

    const first = await readHeadline();
    await page.getByRole("slider").press("ArrowRight");
    expect(await readHeadline()).not.toBe(first);

    const visibleCounts = page.getByText(/messages? between servers/);
    const [all = ""] = (await visibleCounts.textContent())?.split(";") ?? [];
    await page.locator(".story .time").first().click();
    await visibleCounts.filter({ hasNotText: all }).waitFor();
    await page.getByRole("application").press("0");
    await visibleCounts.filter({ hasText: all }).waitFor();

    const follow = page.getByLabel("Follow");
    await follow.fill("");
    await clickMessage();
    expect(await follow.inputValue()).toMatch(/^\d+$/);

    await follow.fill("2");
    await page.waitForURL(/follow=2/);
    const link = page.url();
    await page.goto("about:blank");
    await open(link);
    expect(await follow.inputValue()).toBe("2");
  });

  it("does not overwrite a newly opened link with the previous selection", async () => {
    await open(await writeLostValuePage());
    const follow = page.getByLabel("Follow");
    await follow.fill("2");
    // Wait for the next frame, by which the page has started its timer to update the URL.
    await page.evaluate("new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))");
    // Block for longer than that timer's 300 ms, so that it fires right after the navigation.
    await page.evaluate(`{
      setTimeout(() => location.assign("#follow=3"));
      const dueAt = performance.now() + 400;
      while (performance.now() < dueAt);
    }`);
    await expect.poll(() => follow.inputValue()).toBe("3");
    expect(page.url()).toMatch(/#follow=3$/);
  });

  it("shows the execution of the handler whose message is clicked, with the source as text", async () => {
    const options = parseTestArguments([
      "-w",
      "unique-ids",
      "--time-limit",
      "1",
      "--rate",
      "10",
      "--module",
      "any",
    ]);
    const environment = inVirtualTime(unreplicatedNodes["unique-ids"]);
    const ending = await runAndJudge({ options, seed: 3, environment });
    if (ending.kind === "crashed") throw new Error(ending.reason);
    const steps = ending.judged.findings[0]?.story.steps ?? [];
    const requests = steps.filter(({ role }) => role === "request");
    const executions = requests.map(({ node = "", at, message = null }, index): Execution => {
      const values = [{ name: "id", text: `value ${index}` }];
      const line = {
        file: "main.go",
        line: 1,
        role: "normal",
        values,
        messages: [],
        facts: [],
        visits: [],
      } as const;
      return { node, at, message, lines: [line], omittedLineCount: 0, hasEnded: true, crashedAt: null };
    });
    const run = mkdtempSync(join(folder, "code-"));
    writeCodeFile(run, { sources: [{ file: "main.go", text: 'id := "<img src=x>"' }], executions });
    await open(writePage(run, ending.judged) ?? "");

    expect(requests.length).toBeGreaterThan(1);
    for (const [index, request] of requests.entries()) {
      await page.locator(".story li").nth(steps.indexOf(request)).click();
      const title = describeExecution({ node: ANY_WORD, message: request.message ?? null, at: 0 }, null);
      const execution = page.getByRole("region", { name: toPattern(title) });
      expect(await execution.locator("td").allTextContents()).toEqual([
        "main.go:1",
        'id := "<img src=x>"',
        `id = value ${index}`,
      ]);
      expect(await page.locator(".execution").count()).toBe(1);
    }
    expect(await page.locator(".execution .string").textContent()).toBe('"<img src=x>"');
    await page.setViewportSize(PHONE);
    const codeCell = await page.locator(".execution td").nth(1).boundingBox();
    expect(codeCell?.width).toBeGreaterThan(PHONE.width * 0.8);
    expect(await findViolations()).toEqual([]);
  });

  it("shows the listing's lines with short file names, and the whole execution on request", {
    tags: "nightly",
  }, async () => {
    const judged = await runUniqueIds(3);
    const steps = judged.findings[0]?.story.steps ?? [];
    const file = "internal/ids/main.go";
    const passCount = 30;
    const requests = steps.filter(({ role }) => role === "request");
    const executions = requests.map(({ node = "", at, message = null }): Execution => {
      const line = {
        file,
        line: 1,
        role: "normal",
        values: [],
        messages: [],
        facts: [],
        visits: [],
      } as const;
      const reply = steps.find((step) => step.node === node && step.role !== "request")?.message;
      const loop = Array.from({ length: passCount }, () => line);
      const lines = [...loop, { ...line, line: 2, messages: reply === undefined ? [] : [reply] }];
      return { node, at, message, lines, omittedLineCount: 0, hasEnded: true, crashedAt: null };
    });
    const run = mkdtempSync(join(folder, "listing-"));
    writeCodeFile(run, { sources: [{ file, text: "id++\nreply(id)" }], executions });
    await open(writePage(run, judged) ?? "");

    const execution = page.locator(".execution").first();
    const listed = await execution.locator(".place").allTextContents();
    expect(listed).toContain("main.go:2");
    expect(listed.length).toBeLessThanOrEqual(2);

    await execution.getByRole("button", { expanded: false }).click();
    expect(await execution.locator("tr").count()).toBe(passCount + 1);
    expect(await execution.locator(".listed .place").allTextContents()).toEqual(listed);
    expect(await findViolations()).toEqual([]);
  });

  it.each([
    { nodeCount: 1, outcome: "failed", label: "Challenge 2 failed", isValid: true },
    ...includeIfNightly(
      { nodeCount: 3, outcome: "failed", label: "Challenge 2 failed", isValid: false } as const,
      { nodeCount: 1, outcome: "not judged", label: "Challenge 2 was not judged", isValid: true } as const,
    ),
  ] as const)("says $label in its title and heading (valid run: $isValid)", async (example) => {
    const { nodeCount, outcome, label, isValid } = example;
    const judged = await runUniqueIds(nodeCount);
    const run = mkdtempSync(join(folder, "part-"));
    writePartFile(run, { challenge: "2", run: "official", outcome, shortfalls: ["Too slow"], finding: null });
    await open(writePage(run, judged) ?? "");

    const headline = isValid ? "Too slow." : judged.findings[0]?.story.headline;
    expect(await page.title()).toBe(`${label}: ${headline}`);
    expect(await page.locator(".verdict").textContent()).toBe(label);
    expect(await readHeadline()).toBe(headline);
  });

  it("wraps a line of source beneath its own indentation", { tags: "nightly" }, async () => {
    const judged = await runUniqueIds(3);
    const source = { file: "node.py", line: 3 };
    const findings = judged.findings.map((finding) => {
      const steps = finding.story.steps.map((step) => ({ ...step, source }));
      return { ...finding, story: { ...finding.story, steps } };
    });
    const longLine = `${"long_name_".repeat(20)}(${"argument, ".repeat(20)})`;
    const text = `    def generate():\n        if ready:\n            ${longLine}`;
    const run = mkdtempSync(join(folder, "wrap-"));
    writeCodeFile(run, { sources: [{ file: source.file, text }], executions: [] });
    const url = writePage(run, { ...judged, findings }) ?? "";

    for (const viewport of [DESKTOP, PHONE]) {
      await open(url, viewport);
      const line = page.locator(".source .sender .indented");
      expect(await line.textContent()).toBe(`        ${longLine}`);
      const [indent, start, ...rest] = await line.locator("span").evaluateAll((spans) =>
        spans
          .flatMap((span) => [...span.getClientRects()])
          .filter(({ width }) => width > 0)
          .map(({ left, top }) => ({ left, top })),
      );
      expect(start?.top).toBe(indent?.top);
      const wrapped = rest.filter(({ top }) => top !== start?.top);
      expect(wrapped).not.toEqual([]);
      expect(Math.min(...wrapped.map(({ left }) => left))).toBeGreaterThan(start?.left ?? 0);
      expect(await overflowsHorizontally()).toBe(false);
    }
  });

  it("moves through the steps with the arrow keys", { tags: "nightly" }, async () => {
    await open(await writeLostValuePage());
    const steps = page.locator(".story li > :first-child");
    const readActiveStep = () => page.locator(".story [aria-pressed=true]").textContent();
    const sentences = await steps.allTextContents();
    const rootCause = sentences.indexOf((await readActiveStep()) ?? "");
    await page.mouse.move(0, 0);
    await page.keyboard.press("ArrowUp");
    await expect.poll(readActiveStep).toBe(sentences[rootCause - 1]);
    await page.keyboard.press("ArrowDown");
    await expect.poll(readActiveStep).toBe(sentences[rootCause]);
    await page.keyboard.press("ArrowLeft");
    expect(await readActiveStep()).toBe(sentences[rootCause - 1]);

    await page.locator(".story li > [tabindex='0']").first().press("ArrowDown");
    expect(await page.locator(":focus").textContent()).toBe(sentences[rootCause]);

    await page.getByRole("button", { name: "Step by step" }).click();
    await page.keyboard.press("ArrowRight");
    expect(await page.getByText(/^2 of \d+$/).count()).toBe(1);
  });

  it("selects the message of the selected step, and finds it by the id that the story cites", {
    tags: "nightly",
  }, async () => {
    await open(await writeLostValuePage());
    const [, id = ""] = /Message (\d+)/.exec((await page.locator(".beside").textContent()) ?? "") ?? [];
    const readSelectedId = () => page.locator("#messages [aria-selected=true] .id").textContent();
    await expect.poll(readSelectedId).toBe(id);
    await page.locator(".story li > :first-child").last().click();
    await expect.poll(readSelectedId).not.toBe(id);

    const listIds = () => page.locator("#messages td.id").allTextContents();
    for (const query of [`id:${id}`, `message ${id}`, `"message ${id}"`]) {
      await page.getByLabel("Filter messages").fill("no such message");
      await expect.poll(listIds).toEqual([]);
      await page.getByLabel("Filter messages").fill(query);
      await expect.poll(listIds).toEqual([id]);
    }
    await page.getByLabel("Filter messages").fill("no such message");
    await page.getByText("Nothing matches").waitFor();
    // Among other words, a number is a value and not an id.
    await page.getByLabel("Filter messages").fill("type:broadcast message 22");
    await page.locator("#messages [role=status]", { hasText: /^[1-9]\d* of/ }).waitFor();
    for (const body of await page.locator("#messages td.body").allTextContents())
      expect(body).toMatch(/"type":"broadcast",.*:22\b/);
  });

  it("filters messages and log lines, in tables that are one tab stop each", async () => {
    const server = (node: Node): void => {
      for (let count = 0; count < 100; count++) node.log.info(`line ${count}`);
      sendOnceBroadcast(node);
    };
    await open(await runAndWritePage(server, `-w broadcast --node-count 5 ${PARTITIONS}`));
    const messages = page.locator("#messages tbody tr");
    await page.getByLabel("Filter messages").fill("from:n0 lost");
    await expect.poll(() => messages.first().textContent()).toContain("lost");
    for (const row of await messages.allTextContents()) expect(row).toMatch(/sn0n\dlost /);
    expect(await page.locator("#messages .details").textContent()).toContain("partition");

    await page.getByLabel("Filter log lines").fill("node:n3 line");
    await page
      .locator("#logs")
      .getByText(/^100 of /)
      .waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("End");
    await page.keyboard.press("ArrowUp");
    expect(await page.locator("#logs [aria-selected=true]").textContent()).toMatch(/n3.*line 98/);
    expect(await page.locator("#logs tbody tr").count()).toBeLessThan(20);
    await page.keyboard.press("Tab");
    expect(await page.locator("#logs :focus").count()).toBe(0);

    await messages.first().dblclick();
    await page.waitForURL(/window=/);
  });

  it("claims no guarantee for a run without a verdict, with or without findings", async () => {
    const run = copyMaelstromRun("defects/echo--exits-3");
    const judged = readJudgedRun(run, disk);
    for (const findings of [judged.findings, []]) {
      await open(savePage(renderRunPage(run, { ...judged, findings })));
      expect(await page.locator(".verdict").textContent()).toBe("Unknown");
      expect(await page.locator("body").innerText()).not.toContain("Every echo");
    }
  });

  it("shows each missing value's own case, or says that it has none", async () => {
    const args = `-w broadcast --node-count 5 ${PARTITIONS} --rate 100`;
    const url = await runAndWritePage(sendOnceBroadcast, args);
    await open(url);
    // Latencies would cover only the values that arrived.
    expect(await page.getByText("until every read had a value").count()).toBe(0);

    const grid = page.getByRole("slider");
    const selectValue = async (key: string) => {
      await grid.press(key);
      const [value] = (await grid.getAttribute("aria-valuetext"))?.split(",") ?? [];
      expect(await readHeadline()).toContain(`Value ${value} `);
    };
    await selectValue("ArrowRight");
    expect(await page.locator(".case").count()).toBe(1);

    const lastValue = (await grid.getAttribute("aria-valuemax")) ?? "";
    await page.goto(`${url}#value=${lastValue}`);
    await expect.poll(() => grid.getAttribute("aria-valuenow")).toBe(lastValue);
    await selectValue("ArrowLeft");
    expect(await page.locator(".case").count()).toBe(0);
    const back = page.getByRole("button", { name: "Back to the first case" });
    await back.press("Enter");
    await page.getByText(/^Case 1 of/).waitFor();
    await page.locator("h1:focus").waitFor();
    await page.getByRole("button", { name: "Next case" }).press("Enter");
    await back.press("Enter");
    await page.locator("h1:focus").waitFor();
  });

  it("calls no value missing in a correct run that was interrupted", { tags: "nightly" }, async () => {
    const judged = await runServer(retryingBroadcast, `-w broadcast --node-count 5 ${PARTITIONS}`);
    const [firstDrop] = judged.run.drops.values();
    const events = judged.run.events.filter(({ at }) => at < (firstDrop?.at ?? 0) + 1e9);
    const run = mkdtempSync(join(folder, "interrupted-"));
    writeFileSync(join(run, "trace.jsonl"), printTrace({ ...judged, run: { ...judged.run, events } }));
    await openStoredRun(run);
    expect(await page.locator(".verdict").textContent()).toBe("Unknown");
    expect(await page.locator("#values").count()).toBe(0);
  });

  it("shows a long Maelstrom log in full and without colour codes, and filters it by node", async () => {
    const run = copyMaelstromRun("defects/echo--ok-control");
    const lines = Array.from({ length: 1000 }, (_, index) => `\u001b[32mINFO\u001b[0m line ${index}`);
    mkdirSync(join(run, "node-logs"));
    writeFileSync(join(run, "node-logs/n0.log"), lines.join("\n"));
    writeFileSync(join(run, "node-logs/n1.log"), "peer node:n0");
    await openStoredRun(run);
    expect(await page.locator("#logs td.line").first().textContent()).toBe("INFO line 0");
    await page.getByLabel("Filter log lines").fill("node:n0");
    await expect.poll(() => page.locator("#logs [role=status]").textContent()).toMatch(/^1000 of 1001 /);
  });

  it("says whether logs are empty, shortened or not stored", { tags: "nightly" }, async () => {
    const run = copyMaelstromRun("defects/echo--ok-control");
    const readNote = async () => {
      await openStoredRun(run);
      return page.locator("#logs .lead").textContent();
    };
    expect(await readNote()).toContain("not stored");
    mkdirSync(join(run, "node-logs"));
    for (const node of ["n0", "n1"]) writeFileSync(join(run, `node-logs/${node}.log`), "");
    expect(await readNote()).toContain("wrote nothing");
    writeFileSync(join(run, "node-logs/n0.log"), `${"x".repeat(999)}\n`.repeat(2000));
    expect(await readNote()).toMatch(/omits [\d\s]+ early lines/);
  });

  it("links only the original run's times to the timeline, and not a shrunk run's", async () => {
    const judged = await runUniqueIds(3);
    const data = buildPageData(judged, { shrunk: judged });
    await open(savePage(renderPage(data, gzipSync(printTrace(judged)))));
    expect(await page.locator("#shrunk .time").count()).toBeGreaterThan(0);
    expect(await page.locator("#shrunk button.time").count()).toBe(0);
    await page.locator("button.time").first().click();
    await page.waitForURL(/window=/);
  });

  it("gives the keys and the table of messages to the run whose diagram was used last", async () => {
    const shrunk = await runServer(sendOnceBroadcast, `-w broadcast --node-count 3 ${PARTITIONS}`);
    const judged = await runServer(sendOnceBroadcast, `-w broadcast --node-count 5 ${PARTITIONS}`);
    await open(savePage(renderPage(buildPageData(judged, { shrunk }), gzipSync(printTrace(judged)))));
    const countSteppers = (scope: string) =>
      page
        .locator(scope)
        .getByText(/^1 of \d+$/)
        .count();
    const readMessage = () => page.locator("#messages .details pre").textContent();
    // Message 7 of a cluster of three belongs to the topology's setup, but in one of five to `init`.
    await page.getByLabel("Filter messages").fill("message 7");
    await expect.poll(readMessage).toContain("topology");
    await page.locator("h1").focus();
    await page.keyboard.press("n");
    expect([await countSteppers("#shrunk"), await countSteppers("main")]).toEqual([1, 1]);
    await page.keyboard.press("Escape");

    await page.locator("#shrunk ~ .case .story li").last().click();
    await expect.poll(readMessage).toContain("init");
    await page.keyboard.press("n");
    expect([await countSteppers("#shrunk"), await countSteppers("main")]).toEqual([0, 1]);
    await page.getByRole("button", { name: "In the shrunk run" }).click();
    await expect.poll(readMessage).toContain("topology");
  });

  it("gives each node's case a headline, opens it on its own step, and counts the cases once", async () => {
    const server = (node: Node): void => {
      let requestCount = 0;
      node.serve(echo, {
        echo: (request) => (++requestCount % 5 === 0 ? new Promise(() => {}) : { echo: request.echo }),
      });
    };
    await open(await runAndWritePage(server, "-w echo --node-count 3 --time-limit 14 --rate 10"));
    await page.getByRole("button", { name: /never replied/ }).click();
    const readSelected = async (): Promise<number> => {
      const rows = await page.locator(".story li").all();
      const counts = await Promise.all(rows.map((row) => row.locator('[aria-pressed="true"]').count()));
      return counts.indexOf(1);
    };
    const count = Number((await page.getByText(/^Case 1 of/).textContent())?.split(" ").at(-1));
    expect(await page.locator(".finding p").first().textContent()).toContain(` ${count - 1} more findings`);

    const keyStep = await readSelected();
    const headlines = [await readHeadline()];
    const next = page.getByRole("button", { name: "Next case" });
    while ((await next.count()) > 0) {
      await page
        .locator(".story li")
        .nth(keyStep === 0 ? -1 : 0)
        .click();
      await expect.poll(readSelected).not.toBe(keyStep);
      await next.click();
      await page.getByText(`Case ${headlines.length + 1} of`).waitFor();
      await expect.poll(readSelected).toBe(keyStep);
      headlines.push(await readHeadline());
    }
    expect(new Set(headlines.map((headline) => headline?.slice(0, 2)))).toEqual(new Set(["n0", "n1", "n2"]));
  });

  it("counts the requests of the final phase apart from the run's operations", async () => {
    const args = "-w unique-ids --node-count 1 --time-limit 1 --rate 0.5";
    await open(await runAndWritePage(unreplicatedNodes["unique-ids"], args));
    expect(await readHeadline()).toBe("Every ID was unique.");
    expect(await page.locator(".because").textContent()).toBe("All 2 operations succeeded.");
    expect(await page.getByText("In view").textContent()).toContain(
      "2 operations, and 1 request of the final phase",
    );
  });

  it("shows the whole of a run whose rejected line Maelstrom did not quote", {
    tags: "nightly",
  }, async () => {
    const run = mkdtempSync(join(folder, "unquoted-"));
    cpSync(new URL("../check-runs/crashed-maelstrom-runs/body-as-text", import.meta.url), run, {
      recursive: true,
    });
    await openStoredRun(run);
    expect(await page.locator("#messages tbody tr").textContent()).toContain("init");
  });

  it("names no client and no node of an operation if Maelstrom's log does not", {
    tags: "nightly",
  }, async () => {
    const run = mkdtempSync(join(folder, "unnamed-"));
    const source = new URL("../check-runs/crashed-maelstrom-runs/interrupted-extra-field", import.meta.url);
    cpSync(source, run, { recursive: true });
    await openStoredRun(run);
    await page.getByText(/^at 0\.402\ss$/).waitFor();
  });

  it("offers no timeline for a run that ended at its start, and lists its messages", async () => {
    const judged = await runUniqueIds(1);
    const run = runOfEvents(judged.run.events.filter(({ kind }) => kind === "send").slice(0, 1));
    await open(savePage(renderPage(buildPageData(judged), gzipSync(printTrace({ ...judged, run })))));
    expect(await page.locator("#run").textContent()).toContain("nothing was recorded after time 0");
    expect(await page.locator("#messages").textContent()).toContain("init");
    expect(await page.locator("#messages").textContent()).not.toContain("timeline");
  });

  it("says which part cannot be drawn, and shows the others", async () => {
    const judged = await runUniqueIds(3);
    const tab = await page.context().newPage();
    await tab.addInitScript("CanvasRenderingContext2D.prototype.stroke = null");
    await tab.goto(savePage(renderRunPage(folder, judged)));
    expect(await tab.locator(".failure-notice").textContent()).toMatch(/^The timeline could not be shown/);
    expect(await tab.locator(".story li").count()).toBeGreaterThan(0);
    await tab.locator("#messages tbody tr").first().waitFor();

    await tab.goto(savePage(renderPage(buildPageData(judged), gzipSync("no trace"))));
    expect(await tab.locator(".failure-notice").textContent()).toMatch(/messages and logs.*line 1/);
    expect(await tab.locator(".story li").count()).toBeGreaterThan(0);
    await tab.close();
  });

  it("explains 100 further cases of a duplicate offset, each with source, and says why it stops", {
    tags: "nightly",
  }, async () => {
    const args = "-w kafka --node-count 2 --concurrency 4 --rate 200 --time-limit 5";
    const original = await runServer(unreplicatedNodes.kafka, args);
    // For a returned reply, the trace cites the handler's first line as a guess.
    const source = { file: "node.js", line: 1 };
    const events = original.run.events.map((event) => (event.kind === "send" ? { ...event, source } : event));
    const run = mkdtempSync(join(folder, "cases-"));
    writeFileSync(join(run, "trace.jsonl"), printTrace({ ...original, run: { ...original.run, events } }));
    const { node = "", at = 0, message = 0 } = original.findings[0]?.story.steps.at(-1) ?? {};
    const line = { ...source, line: 2, role: "normal", values: [], facts: [], visits: [] } as const;
    const lines = [{ ...line, messages: [message], returnsReply: true as const }];
    const execution = {
      node,
      at,
      message: null,
      lines,
      omittedLineCount: 0,
      hasEnded: true,
      crashedAt: null,
    };
    writeCodeFile(run, {
      sources: [{ ...source, text: "send() {\nreturn offset;" }],
      executions: [execution],
    });
    await open(`${writePage(run, readJudgedRun(run, disk))}#finding=0&other=100`);

    await page.getByText(/^Case 101 of/).waitFor();
    await page.getByText("only counts the other cases").waitFor();
    await page.locator(".story li").last().click();
    expect(await page.locator(".source .sender").textContent()).toContain("return offset");
  });

  it("lists the links that a ring partition cuts", async () => {
    const args =
      "-w broadcast --node-count 5 --time-limit 3 --rate 5 --nemesis partition --nemesis-interval 0.1";
    await open(await runAndWritePage(retryingBroadcast, args));
    await page
      .getByText(/^Links cut from/)
      .first()
      .click();
    expect(
      await page
        .getByText(/^n\d and n\d cannot reach n\d$/)
        .filter({ visible: true })
        .count(),
    ).toBe(5);
  });

  it("shortens a value of a megabyte, in its file and on the screen", async () => {
    const value = "x".repeat(1_000_000);
    const server = (node: Node): void => {
      node.serve(broadcast, { topology: () => {}, broadcast: () => {}, read: () => ({ messages: [value] }) });
    };
    const judged = await runServer(server, "-w broadcast --node-count 1 --rate 1 --time-limit 1");
    const data = buildPageData(judged, { shrunk: judged });
    const html = renderPage(data, gzipSync(printTrace(judged)));
    expect(html.includes(value)).toBe(false);
    await open(savePage(html));
    const text = (await page.locator("#page").textContent()) ?? "";
    expect(text.includes(`${"x".repeat(10_000)}…`)).toBe(true);
    expect(text.length).toBeLessThan(value.length);
  });

  it("shows HTML from a node as text", async () => {
    const hostile = "</script><img src=x onerror=alert(1)>";
    const server = (node: Node): void => {
      node.log.info(hostile);
      node.serve(broadcast, {
        topology: () => {},
        broadcast: () => {
          throw new RpcError(13, hostile, { [hostile]: hostile });
        },
        read: () => ({ messages: [hostile] }),
      });
    };
    await open(await runAndWritePage(server, "-w broadcast --node-count 1 --rate 10 --time-limit 2"));
    expect(await page.locator("img").count()).toBe(0);
    expect(await page.locator("body").textContent()).toContain(hostile);
  });
});
