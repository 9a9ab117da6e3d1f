/** Runs the example relay of `protocol` on localhost, with two nodes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { documents, root } from "@gossip-glomers/site/documents";
import { expect, onTestFinished, test } from "vitest";
import { extractExamples } from "../src/examples.ts";
import { createReadersProject } from "./run-pages.ts";

const HOST = "127.0.0.1";
const POLLING = { timeout: 20_000 };
const BROADCAST_BIN = join(root, "packages/broadcast/dist/bin.js");

const { scratch } = createReadersProject();
const page = documents.find(({ path }) => path === "packages/protocol/README.md")?.text ?? "";
for (const [name, source] of Object.entries(extractExamples(page)))
  writeFileSync(join(scratch, name), source);
// The page tells its reader to copy the relay into their project.
copyFileSync(join(root, "packages/protocol/examples/relay.ts"), join(scratch, "relay.ts"));

/** Returns two ports that were free a moment ago. Both are held at once, so that they differ. */
async function findFreePorts(): Promise<readonly number[]> {
  await using first = createServer().listen(0, HOST);
  await using second = createServer().listen(0, HOST);
  await Promise.all([once(first, "listening"), once(second, "listening")]);
  return [first, second].map((server) => {
    const address = server.address();
    if (typeof address !== "object" || address === null) throw new Error("The server has no port.");
    return address.port;
  });
}

interface Member {
  /** Starts the relay, and waits until its node replies. */
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Sends a line on a new connection. Returns the reply's body, or undefined if the relay disconnects. */
  sendLine(line: string): Promise<unknown>;
  request(body: object): Promise<unknown>;
}

let clientCount = 0;

function createMember(program: string, index: number, ports: readonly number[]): Member {
  const id = `n${index}`;
  const env = { ...process.env, GLOMERS_DATA_DIR: mkdtempSync(join(scratch, "data-")) };
  let stop = async (): Promise<void> => {};
  onTestFinished(() => stop());

  async function sendLine(line: string): Promise<unknown> {
    const socket = connect(ports[index] ?? 0, HOST);
    socket.write(`${line}\n`);
    try {
      for await (const reply of createInterface({ input: socket })) return JSON.parse(reply).body;
      return undefined;
    } finally {
      socket.destroy();
    }
  }

  function request(body: object): Promise<unknown> {
    clientCount += 1;
    return sendLine(JSON.stringify({ src: `c${clientCount}`, dest: id, body: { ...body, msg_id: 1 } }));
  }

  async function start(): Promise<void> {
    const relay = spawn(process.execPath, ["relay.ts", program, id, ...ports.map(String)], {
      cwd: scratch,
      env,
    });
    relay.stderr.resume();
    // The node shares the relay's stderr, so this event also waits for the node to release its journal.
    const closed = once(relay, "close");
    stop = async () => {
      relay.kill();
      await closed;
    };
    await expect.poll(() => request({ type: "read" }), POLLING).toMatchObject({ type: "read_ok" });
  }

  return { start, stop: () => stop(), sendLine, request };
}

async function startPair(program: string): Promise<readonly [Member, Member]> {
  const ports = await findFreePorts();
  const n0 = createMember(program, 0, ports);
  const n1 = createMember(program, 1, ports);
  await Promise.all([n0.start(), n1.start()]);
  return [n0, n1];
}

async function expectValues(member: Member, messages: readonly number[]): Promise<void> {
  await expect.poll(() => member.request({ type: "read" }), POLLING).toMatchObject({ messages });
}

test("the page's example replicates a value, even after a client has sent invalid JSON", async () => {
  const [n0, n1] = await startPair("bin.ts");
  expect(await n0.sendLine("not JSON")).toBeUndefined();
  await n0.request({ type: "broadcast", message: 7 });
  await expectValues(n1, [7]);
});

test("our broadcast nodes keep their data across a restart, and reconnect", async () => {
  const [n0, n1] = await startPair(BROADCAST_BIN);
  await n0.request({ type: "broadcast", message: 7 });
  await expectValues(n1, [7]);

  await Promise.all([n0.stop(), n1.stop()]);
  await n1.start();
  expect(await n1.request({ type: "read" })).toMatchObject({ messages: [7] });

  await n1.request({ type: "broadcast", message: 8 });
  await n0.start();
  await expectValues(n0, [7, 8]);
});
