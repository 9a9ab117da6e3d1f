/** The page must check an uploaded run exactly as `glomers check` does. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { phrase } from "@gossip-glomers/diagnostics";
import { ANY_TEXT, ANY_WORD, toPattern } from "@gossip-glomers/diagnostics/testing";
import { readJudgedRun } from "@gossip-glomers/engine/stored";
import type { PageData } from "@gossip-glomers/report";
import { buildPageData } from "@gossip-glomers/report";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { zipSync } from "fflate";
import { createTar, createTarGzip } from "nanotar";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { browserTest, openIsolatedPage, openPage, PAGE_URL, servePage, waitForStatus } from "./page.ts";

const runs = ["broadcast", "txn-rw-register", "unique-ids"].map((workload) => {
  const [run = ""] = listFolder(join(MAELSTROM_RUNS, workload)).sort();
  return `${workload}/${run}`;
});

function readRunFiles(run: string): { readonly [path: string]: Uint8Array } {
  const names = listFolder(join(MAELSTROM_RUNS, run), { recursive: true });
  const files = names.filter((name) => disk.isFile(join(MAELSTROM_RUNS, run, name)));
  return Object.fromEntries(
    files.map((name) => [
      `store/${run}/${name}`,
      new Uint8Array(readFileSync(join(MAELSTROM_RUNS, run, name))),
    ]),
  );
}

const checkOnDisk = (run: string): PageData => buildPageData(readJudgedRun(join(MAELSTROM_RUNS, run), disk));

function getExpectedHeadline(run: string): string {
  return checkOnDisk(run).summary.headline;
}

const chooseFile = (page: Page, name: string, content: Uint8Array | string): Promise<void> =>
  page
    .locator("input[type=file]")
    .setInputFiles({ name, mimeType: "application/octet-stream", buffer: Buffer.from(content) });

/** Drops a real path on the page. A synthetic event could not carry a folder. */
async function drop(page: Page, path: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [path], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"] as const)
    await session.send("Input.dispatchDragEvent", { type, x: 700, y: 500, data });
}

browserTest("Maelstrom's runs open from a dropped folder, a zip and a tar.gz", async () => {
  const { baseUrl, close } = await servePage();
  const { page, errors } = await openIsolatedPage(baseUrl);
  await page.locator(".explanation .verdict").waitFor();
  const uploadMethods: readonly ((run: string) => Promise<void>)[] = [
    async (run) => {
      await drop(page, join(MAELSTROM_RUNS, dirname(run)));
      const menu = page.locator(".upload-bar select").first();
      await menu.selectOption(run);
      const verdict = { true: "valid", false: "invalid", unknown: "unknown" }[`${checkOnDisk(run).valid}`];
      expect(await menu.locator("option:checked").textContent()).toBe(`${run}, ${verdict}`);
    },
    (run) => chooseFile(page, "store.zip", zipSync(readRunFiles(run))),
    async (run) => {
      const files = Object.entries(readRunFiles(run)).map(([name, data]) => ({ name, data }));
      await chooseFile(page, "store.tar.gz", await createTarGzip(files));
    },
  ];
  for (const [index, run] of runs.entries()) {
    await uploadMethods[index]?.(run);
    await page.locator(".explanation h1", { hasText: getExpectedHeadline(run) }).waitFor();
    expect(await page.locator(".explanation .verdict").textContent()).toBe(
      { true: "Valid", false: "Invalid", unknown: "Unknown" }[`${checkOnDisk(run).valid}`],
    );
  }
  expect(errors).toEqual([]);
  await page.context().close();
  close();
});

browserTest(
  "a file: page opens bare histories and folders, and says why other files cannot be checked",
  async () => {
    const { page, errors } = await openPage(`${PAGE_URL}#1`);
    const history = [
      "{:index 0, :type :invoke, :process 0, :f :read, :value [1 nil]}",
      "{:index 1, :type :ok, :process 0, :f :read, :value [1 7]}",
    ].join("\n");
    const waitForReason = (text: string) =>
      page.locator(".explanation .because", { hasText: text }).waitFor();
    await chooseFile(page, "history.edn", history);
    // Several workloads have reads, so the history does not determine one.
    await waitForReason("choose the workload above");
    await page.getByLabel("Workload").selectOption("lin-kv");
    await page.locator(".explanation .verdict", { hasText: "Invalid" }).waitFor();
    await chooseFile(page, "history.edn", "(nothing <b>of</b> the kind)");
    await waitForReason("history.edn, line 1");
    await chooseFile(page, "run.zip", zipSync({ "history.edn": Buffer.from(history) }).subarray(0, 50));
    await waitForReason("run.zip cannot be read: it seems to be incomplete");
    // The cut falls inside the file's content, which follows a header of 512 bytes.
    await chooseFile(page, "run.tar", createTar([{ name: "history.edn", data: history }]).subarray(0, 600));
    await waitForReason("run.tar cannot be read: it seems to be incomplete");
    // `store/latest` is a symbolic link, and tar without -h packs only the link.
    const folder = mkdtempSync(join(tmpdir(), "link-"));
    symlinkSync("20260101T000000", join(folder, "latest"));
    await chooseFile(page, "latest.tgz", execFileSync("tar", ["cz", "-C", folder, "latest"]));
    rmSync(folder, { recursive: true });
    await waitForReason("tar czhf run.tgz latest");
    await chooseFile(page, "results.edn", "{:valid? true}");
    await waitForReason("No run found");
    await chooseFile(page, "run.7z", "7z");
    await waitForReason("only .zip, .tar and .tar.gz");
    await chooseFile(page, "picture.png", "");
    await waitForReason("No run found");
    expect(await page.locator(".lesson").isVisible()).toBe(false);
    await page.getByRole("button", { name: "Back to your node" }).click();
    await page.locator(".code:focus").waitFor();
    await waitForStatus(
      page,
      toPattern(phrase("echo-mismatch", { node: ANY_WORD, text: { edn: ANY_TEXT }, echo: '"hello"' })),
    );

    const [run = "", , otherRun = ""] = runs;
    await drop(page, join(MAELSTROM_RUNS, dirname(run)));
    await page.locator(".upload-bar select").first().selectOption(run);
    await page.locator(".explanation h1", { hasText: getExpectedHeadline(run) }).waitFor();
    const files = ["history.edn", "results.edn"].map((name) => join(MAELSTROM_RUNS, otherRun, name));
    await page.locator("input[type=file]").setInputFiles(files);
    // Without the name of their folder, the workload is unknown.
    await page.getByLabel("Workload").selectOption(dirname(otherRun));
    await page.locator(".explanation h1", { hasText: getExpectedHeadline(otherRun) }).waitFor();
    expect(errors).toEqual([]);
  },
);
