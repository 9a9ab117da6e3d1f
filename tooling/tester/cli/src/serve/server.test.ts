import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { request, type Server } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { readSummary } from "@gossip-glomers/report";
import { renderRunRows } from "@gossip-glomers/report/html";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { createStoreServer } from "./server.ts";

const STORED = join(MAELSTROM_RUNS, "echo/012");
const HOSTILE = "<img src=x onerror=alert(1)>";

const root = mkdtempSync(join(tmpdir(), "glomers-serve-"));
let server: Server;

beforeAll(async () => {
  cpSync(STORED, join(root, "store/echo/1"), { recursive: true });
  cpSync(STORED, join(root, "store/echo", HOSTILE), { recursive: true });
  // Neither a run outside the store nor the target of a link in the store may be served.
  cpSync(STORED, join(root, "secret"), { recursive: true });
  writeFileSync(join(root, "secret.html"), "secret");
  cpSync(STORED, join(root, "store/echo/linked"), { recursive: true });
  symlinkSync(join(root, "secret.html"), join(root, "store/echo/linked/page.html"));
  mkdirSync(join(root, "store/empty"));
  server = createStoreServer({
    store: join(root, "store"),
    displayName: "store",
    allowedHosts: new Set(["127.0.0.1"]),
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
});
afterAll(() => {
  server.close();
  rmSync(root, { recursive: true, force: true });
});

interface Reply {
  readonly status: number | undefined;
  readonly text: string;
  /** The `Allow` header, if there is one. */
  readonly allow?: string;
}

/** Sends the path unchanged. `fetch` would normalise it. */
function sendRequest(path: string, options: { method?: string; host?: string } = {}): Promise<Reply> {
  const address = server.address();
  const port = typeof address === "object" ? address?.port : undefined;
  const headers = { Host: options.host ?? "127.0.0.1" };
  return new Promise((resolve, reject) => {
    request({ host: "127.0.0.1", port, path, method: options.method ?? "GET", headers }, (response) => {
      let text = "";
      response
        .setEncoding("utf8")
        .on("data", (part: string) => {
          text += part;
        })
        .on("end", () => {
          const { allow } = response.headers;
          resolve({ status: response.statusCode, text, ...(allow !== undefined && { allow }) });
        });
    })
      .on("error", reject)
      .end();
  });
}

describe("glomers serve", () => {
  it("lists the runs with links to their pages, and checks only those that it is asked to", async () => {
    expect((await sendRequest("/")).text).toContain('echo/1</a></td><td class="unchecked">');
    const { text } = await sendRequest("/rows?check=echo/1");
    expect(text).toContain('echo/linked</a></td><td class="unchecked">');
    expect(text).toContain('<a href="/run/echo/1/">echo/1</a></td><td class="good">valid</td>');
    expect((await sendRequest("/run/echo/1/")).text).toContain("Every echo that came back");
  });

  it("renders an older release's page anew, because its command would now make another run", async () => {
    const folder = join(root, "store/g-counter/old");
    cpSync(fileURLToPath(new URL("../../test/stored-data/swept-run", import.meta.url)), folder, {
      recursive: true,
    });
    writeFileSync(join(folder, "page.html"), "outdated");
    const { text } = await sendRequest("/run/g-counter/old/").finally(() =>
      rmSync(folder, { recursive: true }),
    );
    expect(text).toContain("glomers test --even-turns --start-date 2026-01-01 -w g-counter");
  });

  it("serves an older release's page as it is, if its run cannot be judged again", async () => {
    const folder = join(root, "store/g-counter/damaged");
    cpSync(fileURLToPath(new URL("../../test/stored-data/swept-run", import.meta.url)), folder, {
      recursive: true,
    });
    writeFileSync(join(folder, "trace.jsonl.gz"), "damaged");
    writeFileSync(join(folder, "page.html"), "stored");
    const reply = await sendRequest("/run/g-counter/damaged/").finally(() =>
      rmSync(folder, { recursive: true }),
    );
    expect(reply).toEqual({ status: 200, text: "stored" });
  });

  it("links each report back to the list", async () => {
    expect((await sendRequest("/run/echo/1/")).text).toMatch(/<body><nav [^>]*><a href="\/"/);
  });

  it("says in the row and on the page which consistency model it assumed for a run without a log", async () => {
    const folder = join(root, "store/txn/1");
    cpSync(join(MAELSTROM_RUNS, "txn-rw-register/001"), folder, { recursive: true });
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const assumed = readSummary((await sendRequest("/run/txn/1/")).text)?.assumed;
    expect(assumed).toContain("strict-serializable");
    expect((await sendRequest("/rows?check=txn/1")).text).toContain(assumed);
  });

  it("escapes HTML in the name of a run", async () => {
    const { text } = await sendRequest("/rows");
    expect(text).toContain("&lt;img src=x");
    expect(text).not.toContain("<img");
    expect((await sendRequest(`/run/echo/${encodeURIComponent(HOSTILE)}/`)).status).toBe(200);
  });

  it.each([
    "/run/../secret/",
    "/run/%2e%2e/secret/",
    "/run/..%2fsecret/",
    "/run/echo/1/../../../secret/",
    "/run/echo/1/results.edn",
    "/run/empty/",
    "/secret.html",
    "//secret.html",
  ])("returns 404 for %s", async (path) => {
    expect(await sendRequest(path)).toEqual({ status: 404, text: "Run not found." });
  });

  it("follows no link out of the store", async () => {
    const { status, text } = await sendRequest("/run/echo/linked/");
    expect(status).toBe(200);
    expect(text).toContain("Every echo that came back");
  });

  it("rejects a malformed URL, a POST and a foreign host name", async () => {
    expect((await sendRequest("/run/%")).status).toBe(400);
    expect(await sendRequest("/", { method: "POST" })).toMatchObject({ status: 405, allow: "GET, HEAD" });
    expect((await sendRequest("/", { host: "elsewhere.example" })).status).toBe(403);
  });
});

it("does not serve a page that was written while Maelstrom was still running", async () => {
  const run = join(root, "store/echo/opened-early");
  cpSync(STORED, run, { recursive: true });
  writeFileSync(join(run, "page.html"), "<title>written too early</title>");
  utimesSync(join(run, "page.html"), 0, 0);
  writeFileSync(join(run, "jepsen.log"), "");
  for (const path of ["/rows", "/run/echo/opened-early"]) {
    const { status, text } = await sendRequest(path);
    expect([status, text.includes("written too early")]).toEqual([200, false]);
  }
});

it("the row and the page of a run in progress both say that it is running", async () => {
  const run = join(root, "store/echo/in-progress");
  cpSync(STORED, run, { recursive: true });
  rmSync(join(run, "results.edn"));
  symlinkSync(run, join(root, "store/current"));
  const summary = readSummary((await sendRequest("/run/echo/in-progress")).text);
  expect(summary).toMatchObject({ outcome: "running", headline: expect.stringMatching(/at \d+ s\.$/) });
  expect((await sendRequest("/rows")).text).toContain(`>running</td><td>${summary?.headline}</td>`);

  cpSync(join(STORED, "results.edn"), join(run, "results.edn"));
  expect(readSummary((await sendRequest("/run/echo/in-progress")).text)?.outcome).toBe("valid");
});

it.each([
  ["invalid", true],
  ["unknown", false],
] as const)("the list shows an %s run as a failure: %s", (outcome, isFailure) => {
  const status = { outcome, part: null, headline: "", because: "", leadsWithFinding: false, maelstrom: null };
  expect(renderRunRows([{ name: "echo/1", status }]).includes('class="bad"')).toBe(isFailure);
});
