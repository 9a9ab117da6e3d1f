import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  type ArchiveServer,
  archiveServer,
  type Handler,
  send,
  sendAndDrop,
  sendStatus,
} from "../../test/archive-server.ts";
import { type DownloadContext, download } from "./download.ts";

const archive = Buffer.from(Array.from({ length: 200_000 }, (_, i) => (i * i) % 251));

let folder: string;
let part: string;
let servers: ArchiveServer[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "glomers-download-"));
  part = join(folder, "archive");
  servers = [];
});
afterEach(async () => {
  for (const server of servers) await server.close();
  rmSync(folder, { recursive: true });
});

async function serve(...handlers: readonly Handler[]): Promise<ArchiveServer> {
  const server = await archiveServer(...handlers);
  servers.push(server);
  return server;
}

function fetchFrom(url: string, overrides: Partial<DownloadContext> = {}): Promise<void> {
  return download(new URL(url), part, {
    env: {},
    observer: { note: () => {}, progress: () => {} },
    signal: new AbortController().signal,
    retryDelayMs: 1,
    ...overrides,
  });
}

function expectComplete(): void {
  expect(readFileSync(part).equals(archive)).toBe(true);
}

/** Starts a proxy that answers every request for a tunnel with `reply`, and closes the connection. */
async function serveRefusingProxy(reply: string): Promise<ArchiveServer> {
  const proxy = await serve();
  proxy.server.on("connect", ({ url = "", headers }, socket) => {
    proxy.requests.push({ url, headers });
    socket.on("error", () => {}).end(reply);
  });
  return proxy;
}

async function findClosedHost(): Promise<string> {
  const server = await archiveServer();
  await server.close();
  return server.host;
}

describe("a download", () => {
  it("follows redirects", async () => {
    const target = await serve(send(archive));
    const site = await serve(sendStatus(302, { location: target.url }));
    await fetchFrom(site.url);
    expectComplete();
  });

  it("retries a busy server", async () => {
    await fetchFrom((await serve(sendStatus(503), sendStatus(429), send(archive))).url);
    expectComplete();
  });

  it("sends the URL's credentials only to its own host, and shows them in no error", async () => {
    const target = await serve(sendStatus(404));
    const site = await serve(sendStatus(302, { location: target.url }));
    await expect(fetchFrom(site.url.replace("//", "//ada:p%40ss@"))).rejects.toThrow(
      `install: ${site.url} cannot be fetched`,
    );
    expect(site.requests[0]?.headers.authorization).toBe(`Basic ${btoa("ada:p@ss")}`);
    expect(target.requests[0]?.headers.authorization).toBeUndefined();
  });

  it("throws the system's error if the file cannot be written", async () => {
    part = join(folder, "missing", "archive");
    await expect(fetchFrom((await serve(send(archive))).url)).rejects.toMatchObject({ code: "ENOENT" });
  });
});

describe("an error names the host behind a redirect that", () => {
  it.each<[what: string, handler: Handler, problem: string, requestCount: number]>([
    ["refuses", sendStatus(403), "HOST answered 403; ", 1],
    ["stays busy", sendStatus(503), "HOST answered 503; ", 4],
    ["redirects to no URL", sendStatus(302, { location: "http://[bad" }), "HOST redirects to an address", 1],
    ["redirects forever", sendStatus(302, { location: "/" }), "HOST redirects without end", 19],
    ["asks for a pause", sendStatus(429, { "retry-after": "60" }), "HOST answered 429; try again later", 1],
    ["hangs up at once", (request) => request.socket.destroy(), "the connection to HOST broke off", 1],
    ["hangs up", sendAndDrop(archive, 70_000), "the connection to HOST broke off", 1],
  ])("%s", async (_, handler, problem, requestCount) => {
    const target = await serve(handler);
    const site = await serve(sendStatus(302, { location: `${target.url}?signature=secret` }));
    await expect(fetchFrom(site.url)).rejects.toThrow(
      `install: ${site.url} cannot be fetched: ${problem.replace("HOST", target.host)}`,
    );
    expect(target.requests).toHaveLength(requestCount);
  });

  it("is unreachable, and lists the offline alternatives", async () => {
    const host = await findClosedHost();
    const site = await serve(sendStatus(302, { location: `http://${host}/` }));
    await expect(fetchFrom(site.url)).rejects.toThrow(
      `install: ${site.url} cannot be fetched: the request to ${host} failed (connect ECONNREFUSED ${host}).
Behind a proxy, set HTTPS_PROXY. Without a network, you have three options:
  glomers maelstrom install --from FILE    the archive maelstrom.tar.bz2, downloaded elsewhere
  GLOMERS_MAELSTROM_MIRROR=URL             a mirror of https://github.com/jepsen-io/maelstrom/releases/download
  GLOMERS_MAELSTROM=FOLDER                 an existing installation`,
    );
  });
});

const stall: Handler = (_, response) => {
  response.writeHead(200, { "content-length": archive.length }).write(archive.subarray(0, 70_000));
};

it.each([
  ["before", () => {}, ".\nBehind a proxy"],
  ["after", stall, "; try again"],
])("an error names the host that stalls %s the headers", async (_, handler, advice) => {
  const site = await serve(handler);
  await expect(fetchFrom(site.url, { idleTimeoutMs: 300 })).rejects.toThrow(
    `${site.host} sent nothing for 0.3 s${advice}`,
  );
});

describe("a proxy", () => {
  it.each(["HTTP_PROXY", "http_proxy", "ALL_PROXY"])("in %s forwards plain HTTP", async (name) => {
    const site = await serve(sendStatus(403));
    const proxy = await serve(send(archive));
    await fetchFrom(site.url, { env: { [name]: proxy.host, HTTPS_PROXY: "socks5://127.0.0.1:1" } });
    expectComplete();
    expect(proxy.requests.map(({ url }) => url)).toEqual([site.url]);
  });

  it("gets a user name that has no password", async () => {
    const proxy = await serveRefusingProxy("HTTP/1.1 403 No\r\ncontent-length: 0\r\n\r\n");
    const env = { HTTPS_PROXY: `http://token@${proxy.host}` };
    await expect(fetchFrom(`https://${await findClosedHost()}/`, { env })).rejects.toThrow("403");
    expect(proxy.requests[0]?.headers["proxy-authorization"]).toBe(`Basic ${btoa("token:")}`);
  });

  it("is named if it refuses plain HTTP, or cannot be reached", async () => {
    const site = await serve(send(archive));
    for (const host of [(await serve(sendStatus(403))).host, await findClosedHost()]) {
      await expect(fetchFrom(site.url, { env: { HTTP_PROXY: host } })).rejects.toThrow(`the proxy ${host}`);
    }
  });

  it("is bypassed for the hosts in NO_PROXY", async () => {
    const site = await serve(send(archive));
    const proxy = await serve(sendStatus(403));
    await fetchFrom(site.url, { env: { HTTP_PROXY: `http://${proxy.host}`, NO_PROXY: "other,127.0.0.1" } });
    expectComplete();
  });

  it("is not blamed for a host that bypasses it", async () => {
    const host = await findClosedHost();
    const site = await serve(sendStatus(403));
    const env = { HTTP_PROXY: (await serve()).host, NO_PROXY: "127.0.0.1" };
    await expect(fetchFrom(`http://${host}/`, { env })).rejects.toThrow(`ECONNREFUSED ${host}).\n`);
    await expect(fetchFrom(site.url, { env })).rejects.toThrow(`fetched: ${site.host} answered 403`);
  });

  it("that stalls is named", async () => {
    const proxy = await serve(() => {});
    const settings = { env: { HTTP_PROXY: proxy.host }, idleTimeoutMs: 300 };
    await expect(fetchFrom(`http://${await findClosedHost()}/`, settings)).rejects.toThrow(
      `sent nothing for 0.3 s; check the proxy ${proxy.host}`,
    );
  });

  it("that never opens a tunnel is disconnected, so that the process can end", async () => {
    const proxy = await serve();
    const disconnection = once(proxy.server, "connect").then(async ([, socket]) => {
      await once(socket.resume(), "end");
      socket.destroy();
    });
    const settings = { env: { HTTPS_PROXY: proxy.host }, idleTimeoutMs: 300 };
    await expect(fetchFrom(`https://${await findClosedHost()}/`, settings)).rejects.toThrow("sent nothing");
    await expect(disconnection).resolves.toBeUndefined();
  });

  it("is used only during the download", async () => {
    const site = await serve(sendStatus(204));
    const proxy = await serve(send(archive));
    await fetchFrom(site.url, { env: { HTTP_PROXY: proxy.host } });
    expect((await fetch(site.url)).status).toBe(204);
  });

  it.each([
    ["HTTPS_PROXY", 403, "allow that host"],
    ["ALL_PROXY", 407, "add the proxy's name and password"],
  ])("in %s that answers %i is named, with the host that it refused", async (name, status, advice) => {
    const host = await findClosedHost();
    const site = await serve(sendStatus(302, { location: `https://${host}/` }));
    const proxy = await serveRefusingProxy(`HTTP/1.1 ${status} No\r\ncontent-length: 0\r\n\r\n`);
    const env = { [name]: `http://ada:secret@${proxy.host}`, NO_PROXY: site.host };
    await expect(fetchFrom(site.url, { env })).rejects.toThrow(
      `cannot be fetched: the proxy ${proxy.host} answered ${status} when asked for ${host}; ${advice}`,
    );
    expect(proxy.requests).toMatchObject([
      { url: host, headers: { "proxy-authorization": `Basic ${btoa("ada:secret")}` } },
    ]);
  });

  it("that asks for a password is named for plain HTTP too", async () => {
    const host = await findClosedHost();
    const proxy = await serve(sendStatus(407));
    await expect(fetchFrom(`http://${host}/`, { env: { HTTP_PROXY: proxy.host } })).rejects.toThrow(
      `the proxy ${proxy.host} answered 407 when asked for ${host}`,
    );
  });

  it("that hangs up is named, and is not asked over and over", async () => {
    const host = await findClosedHost();
    const proxy = await serveRefusingProxy("");
    await expect(fetchFrom(`https://${host}/`, { env: { HTTPS_PROXY: proxy.host } })).rejects.toThrow(
      `the proxy ${proxy.host} closed the connection when asked for ${host}`,
    );
    expect(proxy.requests.length).toBeLessThan(3);
  });

  it("that is not an HTTP proxy is rejected by the variable's name", async () => {
    const site = await serve(send(archive));
    await expect(fetchFrom(site.url, { env: { ALL_PROXY: "socks5://127.0.0.1:1" } })).rejects.toThrow(
      `install: ALL_PROXY, the proxy for ${site.host}, does not have the form http://HOST:PORT`,
    );
  });
});
