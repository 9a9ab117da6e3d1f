/** `glomers play`, and the playground's page beside `glomers test`. */
import { appendFileSync, chmodSync, copyFileSync, readFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { hasBrowser, launchBrowser } from "@gossip-glomers/config/browser";
import type { BrowserContext } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { bin, glomers, scratch, start } from "./glomers.ts";

const place = scratch();
let context: BrowserContext;
beforeAll(async () => {
  if (hasBrowser) context = await (await launchBrowser()).newContext();
});
afterAll(async () => {
  await context?.close();
  place.remove();
});

const nodes = join(import.meta.dirname, "../../playground/nodes");

test.skipIf(!hasBrowser)(
  "a run in the page is that of `glomers test` with the same options and seed",
  async () => {
    const settings = ["-w", "broadcast", "--node-count", "5", "--time-limit", "5", "--latency", "20"];
    const options = `${settings.join(" ")} --at '1-3s cut n0 n3'`;
    const words = [...settings, "--at", "1-3s cut n0 n3", "--seed", "7"];
    const { code: exitCode } = await glomers(
      place.path,
      ...["test", "--module", join(nodes, "3b.solved.js"), ...words],
    );
    const html = brotliDecompressSync(readFileSync(join(bin, "../playground.html.br"))).toString();
    const page = await context.newPage();
    await page.setContent(html);
    const worker = page.workers()[0] ?? (await page.waitForEvent("worker"));
    const code = readFileSync(join(nodes, "3b.solved.js"), "utf8")
      .replace(/import (.*) from (.*);/, "const $1 = require($2);")
      .replace("export function server", "exports.server = function");
    const order = { id: -1, code, options, seed: 7, row: null, rival: null, isExam: false };
    const told = await worker.evaluate(`new Promise((done) => {
    postMessage = ({ outcome }) => done([outcome.data?.valid, outcome.trace ?? outcome.headline]);
    dispatchEvent(new MessageEvent("message", { data: ${JSON.stringify(order)} }));
  })`);
    // What a node says once is lost in a cut.
    expect(exitCode).toBe(1);
    expect(told).toEqual([false, place.current("trace.jsonl").trimEnd()]);
  },
);

test.skipIf(!hasBrowser)("runs a program on disk, and again when it changes", async () => {
  const program = join(place.path, "node.py");
  copyFileSync(join(import.meta.dirname, "fixtures/echo.py"), program);
  chmodSync(program, 0o755);
  const play = start(place.path, ["play", "-w", "echo", "--bin", "./node.py", "--port", "0"]);
  const [link = "", address = ""] = /(http:[^\s#]+)#1/.exec(await play.said("Ctrl-C ends it")) ?? [];
  const page = await context.newPage();
  await page.goto(link);
  await page.locator(".account h1", { hasText: "Every echo came back" }).waitFor({ timeout: 60_000 });
  expect(await page.locator(".program").textContent()).toContain("glomers test -w echo");
  appendFileSync(program, "\n# changed\n");
  await page.locator(".took", { hasText: "Running" }).waitFor();

  // Another site's page must not run it.
  expect(await statusOf(address, { Host: "elsewhere.example" })).toBe(403);
  expect(await statusOf(address, { "Content-Type": "text/plain" })).toBe(404);
  play.kill("SIGINT");
  expect((await play.finished).code).toBe(0);
  await page.locator(".account h1", { hasText: "glomers play has ended" }).waitFor();
});

test("begins with the step of a workload in which the network breaks", async () => {
  const play = start(place.path, ["play", "-w", "broadcast", "--port", "0"]);
  expect(await play.said("Ctrl-C ends it")).toContain("#3c");
  play.kill("SIGINT");
  await play.finished;
});

function statusOf(address: string, headers: Readonly<Record<string, string>>): Promise<number | undefined> {
  return new Promise((done, fail) => {
    request(`${address}run`, { method: "POST", headers }, (response) => {
      response.resume();
      done(response.statusCode);
    })
      .on("error", fail)
      .end("{}");
  });
}
