import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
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
import { download } from "./download.ts";

const archive = Buffer.from(Array.from({ length: 200_000 }, (_, i) => (i * i) % 251));

let folder: string;
let part: string;
let servers: ArchiveServer[];
let notes: string[];
let pauses: number[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "glomers-download-"));
  part = join(folder, "archive");
  servers = [];
  notes = [];
  pauses = [];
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

function fetchFrom(url: string, idleTimeoutMs = 30_000): Promise<void> {
  return download(new URL(url), part, {
    observer: { note: (text) => notes.push(text), progress: () => {} },
    signal: new AbortController().signal,
    idleTimeoutMs,
    pause: async (ms) => {
      pauses.push(ms);
    },
  });
}

function expectComplete(): void {
  expect(readFileSync(part).equals(archive)).toBe(true);
}

it("ignores the Location header of a response that is not a redirect", async () => {
  const server = await serve((_, response) => response.writeHead(200, { location: "/other" }).end(archive));
  await fetchFrom(server.url);
  expectComplete();
  expect(server.requests).toHaveLength(1);
});

describe("a dropped download", () => {
  it("is retried if the connection fails in another way than by a reset", async () => {
    const sendMalformedChunk: Handler = ({ socket }) => {
      const head = "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n";
      socket.write(`${head}not a chunk size\r\n`);
    };
    const server = await serve(sendMalformedChunk, send(archive));
    await fetchFrom(server.url);
    expectComplete();
  });

  it("resumes with a range request", async () => {
    const server = await serve(sendAndDrop(archive, 70_000), send(archive));
    await fetchFrom(server.url);
    expectComplete();
    expect(server.requests[1]?.headers).toMatchObject({ range: "bytes=70000-" });
    expect(notes).toEqual([`${server.url}: the connection broke off; trying again in 0.5 s, from 0.1 MB on`]);
  });

  it.each<[what: string, handlers: readonly Handler[]]>([
    ["does not support ranges", [sendAndDrop(archive, 70_000), sendAndDrop(archive, 60_000)]],
    [
      "sends the wrong range",
      [
        sendAndDrop(archive, 70_000),
        (_, response) =>
          response.writeHead(206, { "content-range": "bytes 5-199999/200000" }).end(archive.subarray(5)),
      ],
    ],
  ])("fails if it makes no progress because the server %s", async (_, handlers) => {
    const server = await serve(...Array.from({ length: 10 }, () => handlers).flat());
    await expect(fetchFrom(server.url)).rejects.toThrow(/^install: .* cannot be fetched: /);
    expect(server.requests.length).toBeLessThan(8);
  });

  it("restarts if the server does not support ranges", async () => {
    const server = await serve(sendAndDrop(archive, 70_000), (_, response) => response.end(archive));
    await fetchFrom(server.url);
    expectComplete();
  });

  it("restarts if the server sends the wrong range", async () => {
    const wrong: Handler = (_, response) => {
      response
        .writeHead(206, { "content-range": `bytes 0-9/${archive.length}` })
        .end(archive.subarray(0, 10));
    };
    const server = await serve(sendAndDrop(archive, 70_000), wrong, send(archive));
    await fetchFrom(server.url);
    expectComplete();
    expect(server.requests[2]?.headers.range).toBeUndefined();
  });

  it("is retried as long as it makes progress, and resumed by the next call", async () => {
    const drops = Array.from(
      { length: 10 },
      (_, i): Handler =>
        (_request, response) => {
          const start = i * 10_000;
          const status = start === 0 ? 200 : 206;
          const contentRange = `bytes ${start}-${archive.length - 1}/${archive.length}`;
          const length = { "content-length": archive.length - start };
          response.writeHead(status, start === 0 ? length : { ...length, "content-range": contentRange });
          response.write(archive.subarray(start, start + 10_000), () => response.destroy());
        },
    );
    const server = await serve(...drops, sendStatus(404), send(archive));
    await expect(fetchFrom(server.url)).rejects.toThrow(/404/);
    await fetchFrom(server.url);
    expectComplete();
    expect(pauses).toEqual(Array.from({ length: 10 }, () => 500));
  });
});

describe("an existing partial file", () => {
  it("is not downloaded again if it is complete", async () => {
    writeFileSync(part, archive);
    const server = await serve(send(archive));
    await fetchFrom(server.url);
    expectComplete();
    expect(server.requests).toHaveLength(1);
  });

  it("is downloaded again if it is longer than the archive", async () => {
    writeFileSync(part, Buffer.concat([archive, archive]));
    const server = await serve(send(archive));
    await fetchFrom(server.url);
    expectComplete();
  });
});

describe("download", () => {
  it("retries a busy server with exponential backoff, and honours Retry-After", async () => {
    const server = await serve(
      sendStatus(503),
      sendStatus(502),
      sendStatus(429, { "retry-after": "7" }),
      send(archive),
    );
    await fetchFrom(server.url);
    expectComplete();
    expect(pauses).toEqual([500, 1000, 7000]);
  });

  it("gives up after four attempts", async () => {
    const server = await serve(sendStatus(503));
    await expect(fetchFrom(server.url)).rejects.toThrow(
      /cannot be fetched: the server answered 503 \(4 tries\)/,
    );
    expect(pauses).toEqual([500, 1000, 2000]);
  });

  it.each([401, 403, 404, 410])("does not retry after status %i", async (status) => {
    const server = await serve(sendStatus(status));
    await expect(fetchFrom(server.url)).rejects.toThrow(
      new RegExp(`^install: .* answered ${status}.*--from$`),
    );
    expect(server.requests).toHaveLength(1);
  });

  it("times out and retries if the server stalls before or after the headers", async () => {
    const stall: Handler = (_, response) => {
      response.writeHead(200, { "content-length": archive.length });
      response.write(archive.subarray(0, 70_000));
    };
    const server = await serve(() => {}, stall, send(archive));
    await fetchFrom(server.url, 400);
    expectComplete();
    expect(notes).toContain(`${server.url}: no response for 0.4 s; trying again in 0.5 s`);
    expect(notes).toContain(`${server.url}: no response for 0.4 s; trying again in 0.5 s, from 0.1 MB on`);
  });

  it("follows redirects and keeps the range", async () => {
    const target = await serve(sendAndDrop(archive, 70_000), send(archive));
    const server = await serve(sendStatus(302, { location: target.url }));
    await fetchFrom(server.url);
    expectComplete();
    expect(target.requests[1]?.headers).toMatchObject({ range: "bytes=70000-" });
  });

  it("stops in a redirect loop", async () => {
    const server = await serve(sendStatus(302, { location: "/again" }));
    await expect(fetchFrom(server.url)).rejects.toThrow(
      /redirects more than 10 times; choose another source/,
    );
    expect(server.requests).toHaveLength(11);
  });

  it("lists the offline alternatives if the server is unreachable", async () => {
    const { port } = await closedPort();
    const url = `http://127.0.0.1:${port}/maelstrom.tar.bz2`;
    await expect(fetchFrom(url)).rejects.toThrow(
      `install: ${url} cannot be fetched: connect ECONNREFUSED 127.0.0.1:${port} (4 tries).
Behind a proxy, set HTTPS_PROXY. Without a network, you have three options:
  glomers maelstrom install --from FILE    the archive maelstrom.tar.bz2, downloaded elsewhere
  GLOMERS_MAELSTROM_MIRROR=URL             a mirror of https://github.com/jepsen-io/maelstrom/releases/download
  GLOMERS_MAELSTROM=FOLDER                 an existing installation`,
    );
  });
});

/** Returns a port that was free a moment ago. */
async function closedPort(): Promise<{ port: number }> {
  const server = await archiveServer();
  const port = Number(new URL(server.url).port);
  await server.close();
  return { port };
}
