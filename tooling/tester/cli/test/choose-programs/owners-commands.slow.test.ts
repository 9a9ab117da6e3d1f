import { execFileSync } from "node:child_process";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, it, onTestFinished, vi } from "vitest";
import { createFolder, createTemplate, ECHO, glomers, writeFiles } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

const RETRYING = `import { every, node, send, serve } from "./maelstrom.mjs";
const messages = new Set();
every(500, () => {
  for (const peer of node.peers) send(peer, { type: "gossip", all: [...messages] });
});
serve({
  broadcast({ message }) {
    messages.add(message);
    return { type: "broadcast_ok" };
  },
  gossip({ all }) {
    for (const message of all) messages.add(message);
  },
  read: () => ({ type: "read_ok", messages: [...messages] }),
  topology: () => ({ type: "topology_ok" }),
});
`;

it("the owner's command outranks a template's node", async () => {
  const folder = createTemplate("--lang js -w broadcast");
  writeFiles(folder, {
    "retrying.mjs": RETRYING,
    Makefile:
      "test-3c:\n\tmaelstrom test -w broadcast --bin retrying.mjs --node-count 5 --nemesis partition\n",
  });
  const { code, out } = await runLine(folder, "challenges 3c --maelstrom-compat --seed 1 --json");
  expect(JSON.parse(out).tests).toMatchObject([{ program: { name: "retrying.mjs" } }]);
  expect(code).toBe(0);
});

it("a part that the owner names is attempted, also without a command of its own", async () => {
  const folder = createFolder({
    "broadcast.mjs": ECHO.replace("echo_ok", "broadcast_ok"),
    Makefile:
      "test-3d:\n\tmaelstrom test -w broadcast --bin broadcast.mjs --node-count 25\n\ntest-3e: test-3d\n",
  });
  expect((await runLine(folder, "challenges --list")).out).toMatch(/^3a–3e +--module broadcast\.mjs/m);
});

it.each([".", ...includeIfNightly("an absolute path")])(
  "a checkout is a project although HOME names it by %s",
  (spelling) => {
    const folder = createFolder({ "package.json": "{}", "cmd/echo/main.mjs": ECHO });
    execFileSync("git", ["init", "-q"], { cwd: folder });
    vi.stubEnv("HOME", spelling === "." ? "." : folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(glomers(folder, "challenges 1 --maelstrom-compat --seed 1").code).toBe(0);
  },
);
