/** Every screen gives a run the same outcome, headline and figures. */
import { copyFileSync, cpSync, existsSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import type { Server } from "node:http";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import {
  createTempDirectory,
  fixture,
  glomers,
  readStoredText,
  runLine,
} from "@gossip-glomers/cli/testing/glomers";
import {
  type CommandResult,
  createStoreServer,
  PARTS,
  type RunSummary,
  readStoredSummary,
} from "@gossip-glomers/cli/testing/internals";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { createBrowserContext, hasBrowser } from "@gossip-glomers/test-utils/browser";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { type Figures, formatMeasures, readPageFigures, readTerminalFigures } from "./figures.ts";
import { findPackage } from "./find-package.ts";
import { readPage } from "./playground/read-page.ts";

interface Entry {
  readonly directory: string;
  readonly summary: RunSummary;
}

const PHONE = { width: 390, height: 844 };
type Labels = { readonly [outcome in RunSummary["outcome"]]?: string };
const PAGE_LABELS: Labels = { valid: "Valid", invalid: "Invalid", failed: "Failed", unknown: "Unknown" };
const JSON_VERDICTS: Labels = { valid: "passed", invalid: "failed", failed: "failed", unknown: "unknown" };

/** Commands that make a run, by the name under which the store gets it. */
const COMMANDS = {
  "failed-part": ["challenges", "6b", "--module", "subtle-nodes.mjs", "--", "waits-for-service"],
  "unfired-fault": [
    ..."test -w g-counter --module newest-total.mjs --node-count 1 --time-limit 1 --at".split(" "),
    "0.5s kill n0 after send missing",
  ],
  exited:
    "test -w echo --module misbehave.mjs --node-count 1 --time-limit 2 --maelstrom-compat -- exit".split(" "),
  "served-at-end": [
    ..."test -w echo --node-count 1 --time-limit 2 --latency 200 --module".split(" "),
    fixture("impatient-echo.mjs"),
  ],
  shrunk:
    "test -w g-counter --module newest-total.mjs --node-count 3 --time-limit 1 --rate 300 --latency 10".split(
      " ",
    ),
};

const temp = createTempDirectory();
const liveRuns = new Map<string, { readonly result: CommandResult; readonly junit: string }>();
let entries: readonly Entry[];

beforeAll(async () => {
  copyFolder(MAELSTROM_RUNS, join(temp.path, "runs/corpus"));
  copyFolder(
    join(findPackage("cli"), "test/check-runs/crashed-maelstrom-runs"),
    join(temp.path, "runs/crashed"),
  );
  for (const file of ["subtle-nodes.mjs", "newest-total.mjs", "misbehave.mjs"])
    copyFileSync(fixture(file), join(temp.path, file));
  for (const [name, [command = "", ...args]] of Object.entries(COMMANDS)) {
    const { out } = await glomers(
      temp.path,
      command,
      "--seed",
      "1",
      "--json",
      "--junit",
      "junit.xml",
      ...args,
    );
    const junit = readFileSync(join(temp.path, "junit.xml"), "utf8");
    liveRuns.set(`runs/own/${name}`, { result: JSON.parse(out), junit });
    cpSync(realpathSync(join(temp.path, "store/latest")), join(temp.path, "runs/own", name), {
      recursive: true,
    });
  }
  const callsService = "test -w echo --node-count 1 --time-limit 1 --latency 50 --seed 1 --module".split(" ");
  await glomers(temp.path, ...callsService, fixture("impatient-echo.mjs"));
  copyAsSlowRun(realpathSync(join(temp.path, "store/latest")), join(temp.path, "runs/own/busy"));
  entries = JSON.parse((await runLine(temp.path, "check --json runs")).out);
});
afterAll(() => temp.remove());

/** Makes a run look like one in real time, whose replies were too slow for the requested rate. */
function copyAsSlowRun(source: string, target: string): void {
  cpSync(source, target, { recursive: true, filter: (path) => !path.endsWith("page.html") });
  const [firstLine = "", ...events] = readStoredText(join(source, "trace.jsonl")).split("\n");
  const header = JSON.parse(firstLine);
  const slowHeader = { ...header, clock: "wall", options: { ...header.options, latency: 0, rate: 1000 } };
  writeFileSync(join(target, "trace.jsonl.gz"), gzipSync([JSON.stringify(slowHeader), ...events].join("\n")));
}

const unwrap = (text: string): string => text.replace(/\s+/g, " ");

function getSummary(name: string): RunSummary {
  const entry = entries.find(({ directory }) => directory === name);
  if (entry === undefined) throw new Error(`check --json omits ${name}`);
  return entry.summary;
}

it("the terminal and the table agree with check --json, which omits no run", async () => {
  const table = (await runLine(temp.path, "check runs")).out.split("\n");
  expect(table.filter((row) => row.startsWith("runs/"))).toHaveLength(entries.length);
  expect(entries.length).toBeGreaterThan(40);
  expect(getSummary("runs/own/busy").busy).toContain("--rate");
  for (const { directory, summary } of entries) {
    const status = summary.outcome.toUpperCase();
    const { out } = await runLine(temp.path, `check ${directory}`);
    expect(out, directory).toMatch(new RegExp(`^${status} `, "m"));
    expect(unwrap(out), directory).toContain(summary.headline);
    if (summary.busy) expect(unwrap(out), directory).toContain(`BUSY ${summary.busy}`);
    const [, , ours, , , ...text] =
      table.find((row) => row.startsWith(`${directory} `))?.split(/ {2,}/) ?? [];
    expect(ours, directory).toBe(status);
    expect(text.join(" "), directory).toContain(summary.part ?? "");
    expect(text.join(" "), directory).toContain(summary.headline);
  }
});

it("the --json and JUnit of a run agree with its later check", () => {
  for (const [name, { result, junit }] of liveRuns) {
    const { outcome, headline, because } = getSummary(name);
    expect(result.tests, name).toMatchObject([{ verdict: JSON_VERDICTS[outcome] }]);
    expect(result.tests[0]?.findings[0], name).toMatchObject({ severity: "error", headline, cause: because });
    expect(junit.replaceAll("&#34;", '"'), name).toContain(`message="${headline}"`);
  }
  expect(getSummary("runs/own/failed-part")).toMatchObject({
    outcome: "failed",
    part: "Challenge 6b failed",
  });
  const failedPart = liveRuns.get("runs/own/failed-part");
  expect(failedPart?.junit).toContain(`To pass: ${failedPart?.result.tests[0]?.condition?.text}`);
  expect(getSummary("runs/own/exited").outcome).toBe("failed");
  expect(getSummary("runs/own/served-at-end").because).toContain("A longer run");
  expect(getSummary("runs/own/unfired-fault").headline).toContain("never fired");
  expect(existsSync(join(temp.path, "runs/own/shrunk/shrunk"))).toBe(true);
});

it("a page of a check with other options does not change the table", async () => {
  cpSync(join(temp.path, "runs/own/served-at-end"), join(temp.path, "again/run"), { recursive: true });
  const before = await runLine(temp.path, "check again/run runs/own/exited");
  await runLine(temp.path, "check --page --maelstrom-compat again/run");
  expect(readStoredSummary(join(temp.path, "again/run"))?.isRejudged).toBe(true);
  expect((await runLine(temp.path, "check again/run runs/own/exited")).out).toBe(before.out);
});

it.each(["out-of-memory", "killed-in-analysis", "no-gnuplot", "checker-throws"])(
  "the summary of %s says that Maelstrom's analysis failed",
  (name) => {
    expect(getSummary(`runs/crashed/${name}`).maelstrom?.note).toContain("Maelstrom reached no verdict");
  },
);

describe("the figures of a run", () => {
  let page: Page | undefined;
  beforeAll(async () => {
    if (!hasBrowser) return undefined;
    const context = await createBrowserContext({ offline: true });
    page = await context.newPage();
    return () => context.close();
  });

  /**
   * Runs a command, and compares its `--json` with the stored run's report, `--json` and page.
   *
   * @returns the report of `check`, and its figures
   */
  async function expectSameFigures(args: readonly string[], verdict: string): Promise<[string, Figures]> {
    const [command = "", ...rest] = args;
    const live: CommandResult = JSON.parse(
      (await glomers(temp.path, command, "--json", "--seed", "1", ...rest)).out,
    );
    const [{ store, measures = {} } = { store: null }] = live.tests;
    expect(live.verdict).toBe(verdict);

    const checked = JSON.parse((await runLine(temp.path, `check --json ${store}`)).out);
    expect(measures).toMatchObject(checked.measures);
    const report = (await runLine(temp.path, `check ${store}`)).out;
    const figures = readTerminalFigures(report);
    expect(figures).toMatchObject(formatMeasures(checked.measures, checked.workload["lost-count"] > 0));
    expect(Object.keys(figures)).toEqual(expect.arrayContaining(["operations", "reply p50", "msgs/op"]));

    if (page !== undefined) {
      await page.goto(pathToFileURL(join(temp.path, `${store}/page.html`)).href);
      await page.evaluate(waitForTrace);
      expect(await readPageFigures(page)).toEqual(figures);
    }
    return [report, figures];
  }

  // Several parts share their options. The limits, in which they differ, are tested below.
  const partsByArgs = Map.groupBy(
    PARTS.filter(({ limit }) => limit !== null),
    ({ args }) => args,
  );
  const shortRuns = [...partsByArgs].map(([args, parts]) => ({
    parts: parts.map(({ id }) => id).join(" and "),
    options: `${args} --time-limit 2 --rate 20`.split(" "),
  }));

  describe.each(shortRuns)("with the cluster and faults of $parts", ({ options }) => {
    const workload = options[options.indexOf("-w") + 1] ?? "";
    const toArgs = (node: string) => ["test", ...options, "--module", fixture(node), "--", workload];

    it("are the same on every screen if it passes", async () => {
      const [, figures] = await expectSameFigures(toArgs("minimal-solutions.mjs"), "passed");
      const { out } = await glomers(
        temp.path,
        ...toArgs("minimal-solutions.mjs").toSpliced(1, 0, "--seed", "1"),
      );
      expect(readTerminalFigures(out)).toEqual(figures);
    });

    it("are the same on every screen if it fails", async () => {
      await expectSameFigures(toArgs("constant-replies.mjs"), "failed");
    });
  });

  it.each([
    { id: "3d", verdict: "failed", missed: ["limit 400 ms, missed", "limit 600 ms, missed"] },
    { id: "3e", verdict: "passed", missed: [] },
  ])(
    "have the limits of $id, and not those of the other part with its options",
    async ({ id, verdict, missed }) => {
      const module = join(findPackage("broadcast"), "src/parts/3e.ts");
      const [report] = await expectSameFigures(["challenges", id, "--module", module], verdict);
      expect(new Set(report.match(/\b3[de](?=:| failed)/g))).toEqual(new Set([id]));
      if (page === undefined) return;
      const headings = await page.locator(".figures h2").allTextContents();
      expect(headings).toEqual([`Limits of challenge ${id}`, "Metrics"]);
      expect(await page.locator(".limit", { hasText: "missed" }).allTextContents()).toEqual(missed);
    },
  );
});

/** Runs in the playground. Selects an opened run, and waits until its verdict has replaced the previous one. */
async function selectRun(path: string): Promise<void> {
  const findVerdict = () => document.querySelector(".upload-bar ~ .explanation .verdict");
  const menu = document.querySelector<HTMLSelectElement>(".upload-bar select");
  if (menu === null) throw new Error("the playground has no menu of runs");
  const previous = menu.value === path ? null : findVerdict();
  menu.value = path;
  menu.dispatchEvent(new Event("change", { bubbles: true }));
  while (findVerdict() === null || findVerdict() === previous)
    await new Promise((resolve) => setTimeout(resolve, 10));
}

/**
 * Runs in the HTML report. Waits for the section that appears last, once the trace is loaded. A locator would
 * cost more, because Playwright loads its selector engine into every new page.
 */
async function waitForTrace(): Promise<void> {
  while (document.querySelector("#run, .failure-notice") === null)
    await new Promise((resolve) => setTimeout(resolve, 10));
}

describe.runIf(hasBrowser)("in a browser", () => {
  async function listen(server: Server): Promise<string> {
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const address = server.address();
    return `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
  }

  /** The playground and the HTML report both show the outcome above the headline. */
  async function expectSummary(page: Page, { directory, summary }: Entry): Promise<void> {
    const { outcome, part, headline, maelstrom, busy } = summary;
    const [label, heading, ...paragraphs] = await page.evaluate(() =>
      [".verdict", ".verdict ~ h1, #shrunk > h1", ".because"].flatMap((selector) =>
        [...document.querySelectorAll(selector)].map(({ textContent }) => textContent),
      ),
    );
    expect([label, heading], directory).toEqual([part ?? PAGE_LABELS[outcome], headline]);
    for (const note of [maelstrom?.note, busy]) if (note) expect(paragraphs, directory).toContain(note);
  }

  it("the playground agrees with check --json on every run of an opened folder, and never throws", async () => {
    const context = await createBrowserContext({ viewport: PHONE });
    onTestFinished(() => context.close());
    const page = await context.newPage();
    const errors: string[] = [];
    page.on("pageerror", ({ message }) => errors.push(message));
    await page.setContent(readPage());
    const input = page.locator("input[type=file]");
    await input.evaluate((element) => element.setAttribute("webkitdirectory", ""));
    await input.setInputFiles(join(temp.path, "runs"));

    const menu = page.locator(".upload-bar select").first();
    await menu.waitFor();
    const options = await menu.locator("option").allTextContents();
    expect(options).toHaveLength(entries.length);
    for (const name of liveRuns.keys()) expect(options).toContain(`${name}, ${getSummary(name).outcome}`);
    for (const entry of entries) {
      await page.evaluate(selectRun, entry.directory);
      await expectSummary(page, entry);
    }
    expect(errors).toEqual([]);
  });

  it("the list of runs and every page agree with check --json, and no page throws", async () => {
    const server = createStoreServer({
      store: join(temp.path, "runs"),
      displayName: "runs",
      allowedHosts: null,
    });
    const url = await listen(server);
    const context = await createBrowserContext({ viewport: PHONE });
    onTestFinished(async () => {
      await context.close();
      server.close();
    });
    const page = await context.newPage();
    const errors: string[] = [];
    page.on("pageerror", ({ message }) => errors.push(`${page.url()}: ${message}`));

    await page.goto(url);
    const link = page.getByRole("link", { name: "corpus/echo/012" });
    await link.focus();
    // The list checks the runs that are on screen.
    await page.setViewportSize({ ...PHONE, height: 30_000 });
    await expect.poll(() => page.locator("td.unchecked").count(), { timeout: 60_000 }).toBe(0);
    expect(await page.locator("a:focus").textContent()).toBe("corpus/echo/012");
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(PHONE.width);
    expect((await link.boundingBox())?.height, "a name fits on one line").toBeLessThan(30);
    const rows = await page.locator("tbody tr").allInnerTexts();

    await page.setViewportSize(PHONE);
    for (const entry of entries) {
      const { outcome, part, headline } = entry.summary;
      const name = entry.directory.slice("runs/".length);
      const [, shownOutcome, text] = rows.find((row) => row.startsWith(`${name}\n`))?.split("\n") ?? [];
      expect([shownOutcome, text], name).toEqual([part ?? outcome, expect.stringContaining(headline)]);

      await page.goto(`${url}/run/${name}/`);
      await page.evaluate(waitForTrace);
      await expectSummary(page, entry);
    }
    expect(errors).toEqual([]);
  });
});
