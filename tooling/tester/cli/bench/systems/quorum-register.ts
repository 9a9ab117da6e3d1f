/**
 * The multi-writer version of the ABD register (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in
 * Message-Passing Systems").
 *
 * There is no leader. Each operation asks a majority for the newest version, and then stores a version on a
 * majority. Any two majorities overlap, so an operation sees every operation that finished before it began.
 */
import { message, type Node } from "@gossip-glomers/protocol";
import { runServer } from "@gossip-glomers/protocol/stdio";
import { openLog } from "./write-ahead-log.ts";

/** A value of one register. `counter` and `writer` form its timestamp, which no other value of the key shares. */
interface Version {
  readonly key: number;
  readonly value: number | null;
  readonly counter: number;
  readonly writer: string;
}

const read = message<{ key: number }, { value: number | null }>("read");
const write = message<{ key: number; value: number }>("write");
const query = message<{ key: number }, { version: Version }>("query");
const store = message<{ version: Version }>("store");

function isNewer(a: Version, b: Version): boolean {
  if (a.counter === b.counter) return a.writer > b.writer;
  return a.counter > b.counter;
}

function serve(node: Node): void {
  const versions = new Map<number, Version>();
  const save = openLog<Version>("versions", (version) => versions.set(version.key, version));
  // This node and half of the others form a majority.
  const majority = { count: Math.ceil(node.peers.length / 2) };

  function getVersion(key: number): Version {
    return versions.get(key) ?? { key, value: null, counter: 0, writer: "" };
  }

  function saveIfNewer(version: Version): void {
    if (isNewer(version, getVersion(version.key))) save(version);
  }

  /** Updates this node's copy of a register to the newest version among a majority. */
  async function catchUp(key: number): Promise<void> {
    const replies = await node.quorum(node.peers, query, { key }, majority);
    for (const reply of replies.values()) saveIfNewer(reply.version);
  }

  async function replicate(version: Version): Promise<void> {
    await node.quorum(node.peers, store, { version }, majority);
  }

  node.on(query, ({ key }) => ({ version: getVersion(key) }));
  node.on(store, ({ version }) => saveIfNewer(version));

  node.on(read, async ({ key }) => {
    await catchUp(key);
    const newest = getVersion(key);
    await replicate(newest);
    return { value: newest.value };
  });

  node.on(write, async ({ key, value }) => {
    await catchUp(key);
    const written = { key, value, counter: getVersion(key).counter + 1, writer: node.id };
    save(written);
    await replicate(written);
  });
}

runServer((node) => {
  node.onInit(() => serve(node));
});
