/** Journals in a node that is connected to streams and to a data directory. */
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough, Writable } from "node:stream";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { interceptSyncs, VolatileDisk } from "../../test/volatile-disk.ts";
import { broadcast } from "../generated/contracts.ts";
import { GossipLog } from "../gossip/gossip-log.ts";
import type { Json } from "../message.ts";
import type { Node } from "../node/node.ts";
import { serveStreams } from "./serve-streams.ts";

const INIT = { type: "init", node_id: "n0", node_ids: ["n0"] };
const BROADCASTS = [1, 2, 3].map((message) => ({ type: "broadcast", message }));

let disk: VolatileDisk;

beforeAll(interceptSyncs);
beforeEach(() => {
  disk = new VolatileDisk();
  return () => disk.remove();
});

function saveBroadcasts(node: Node): void {
  const journal = node.openJournal("log");
  node.on(broadcast.broadcast, ({ message }) => journal.append(message));
}

/** Sends all requests at once, after `init`. The disk loses power as soon as the node has written a reply. */
async function run(
  onInit: (node: Node) => void,
  requests: readonly object[],
  dataDirectory = disk.directory,
) {
  let output = "";
  const stdout = new Writable({
    write(chunk: Buffer, _encoding, done) {
      output += chunk;
      if (chunk.length > 0) disk.losePower();
      done();
    },
  });
  const stdin = new PassThrough();
  const stderr = new PassThrough();
  const streams = { stdin, stdout, stderr: () => stderr, dataDirectory };
  const { ended } = serveStreams((node) => node.onInit(() => onInit(node)), streams);
  const messages = [INIT, ...requests].map((body, id) => ({
    src: "c1",
    dest: "n0",
    body: { ...body, msg_id: id },
  }));
  stdin.end(messages.map((message) => `${JSON.stringify(message)}\n`).join(""));
  const exitCode = await ended;
  return { exitCode, ackCount: output.split("broadcast_ok").length - 1, output, log: String(stderr.read()) };
}

test("the requests of one turn share a sync, which comes before their replies", async () => {
  const result = await run((node) => {
    saveBroadcasts(node);
    disk.syncCount = 0;
  }, BROADCASTS);
  expect(result).toMatchObject({ exitCode: 0, ackCount: 3 });
  expect(disk.syncCount).toBe(1);
  expect(disk.openJournal().recover()).toEqual([1, 2, 3]);
});

test("after a failed sync, the node never syncs or replies again, and exits with code 1", async () => {
  const result = await run((node) => {
    saveBroadcasts(node);
    disk.syncCount = 0;
    disk.isFailing = true;
  }, BROADCASTS);
  expect(result).toMatchObject({ exitCode: 1, output: "", log: expect.stringContaining("EIO") });
  expect(disk.syncCount).toBe(1);
});

test("a damaged journal stops the node with code 1, even if the node catches the error", async () => {
  writeFileSync(disk.path, "garbage\n");
  const result = await run((node) => expect(() => saveBroadcasts(node)).toThrow(), BROADCASTS);
  expect(result).toMatchObject({ exitCode: 1, output: "" });
  expect(result.log).toContain(`${disk.path} is damaged in line 1`);
  expect(readFileSync(disk.path, "utf8")).toBe("garbage\n");
});

test("without a data directory, the node serves from memory, and says so once", async () => {
  function openTwoJournals(node: Node): void {
    saveBroadcasts(node);
    const journal = node.openJournal("other");
    journal.replace([1]);
    expect(journal.recover()).toEqual([]);
  }
  const result = await run(openTwoJournals, BROADCASTS, "");
  expect(result).toMatchObject({ exitCode: 0, ackCount: 3 });
  expect(result.log.match(/only in memory/g)).toHaveLength(1);
});

test("a GossipLog opens its journal of format version 1", async () => {
  const stored = join(import.meta.dirname, "../../test/stored/gossip-v1.jsonl");
  copyFileSync(stored, join(disk.directory, "gossip@n0.jsonl"));
  const values: Json[] = [];
  const result = await run((node) => {
    new GossipLog<Json>(node, { intervalMs: 100 }, { apply: (value) => values.push(value) });
  }, []);
  expect(result.exitCode).toBe(0);
  expect(values).toEqual([7, "größer", { nested: [null, true] }, 8]);
});
