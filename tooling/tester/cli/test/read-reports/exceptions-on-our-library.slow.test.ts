/**
 * When a node built on our library throws, the report shows the throwing line. This holds for modules and for
 * programs.
 */

import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { readTrace } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers } from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_WORD, readFindings, regex } from "../utils/wording.ts";

const BIN = `import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.mjs";
runServer(server);`;

/** The lines that a mistake can replace, by their numbers in `server.mjs`. */
const LINES = { setup: 4, broadcast: 8, read: 11 };

type Mistake = { readonly [place in keyof typeof LINES]?: string };

function writeServer({
  setup = "",
  broadcast = "",
  read = "return { messages: [...seen] };",
}: Mistake): string {
  return `import { broadcast, message, RpcError } from "@gossip-glomers/protocol";
export function server(node) {
  const seen = new Set();
  ${setup}
  node.serve(broadcast, {
    topology() {},
    broadcast({ message }) {
      ${broadcast || "seen.add(message);"}
    },
    read() {
      ${read}
    },
  });
}`;
}

function createServerProject(mistake: Mistake): string {
  const project = createProject({ "server.mjs": writeServer(mistake), "bin.mjs": BIN });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(project, "node_modules"));
  return project;
}

function findMarkedLine(screen: string): number {
  return Number(/^▶ +server\.mjs:(\d+)/m.exec(screen)?.[1]);
}

describe.each(["server.mjs", ...includeIfNightly("bin.mjs")])("as %s", (form) => {
  async function run(mistake: Mistake, nodeCount = 2, ...flags: string[]) {
    const project = createServerProject(mistake);
    const options = `-w broadcast --module ${form} --node-count ${nodeCount} --time-limit 2 --seed 1`;
    const { code, out, err } = await glomers(project, "test", ...options.split(" "), ...flags);
    const screen = out + err;
    const advice = [
      phrase("no-line-on-stdout"),
      phrase("advice-reply-to-setup", { type: ANY_WORD, msgId: ANY_NUMBER }),
    ];
    expect(screen).not.toMatch(regex`dist/|flush|${advice}`);
    return { project, code, screen, markedLine: findMarkedLine(screen) };
  }

  test.each([
    ["a timer's task", "node.every(100, () => seen.push(1));"],
    ["a global timer", "setInterval(() => seen.push(1), 100);"],
  ])("the exception of %s leads a failure, whose reason stays", async (_, setup) => {
    const { project, code, markedLine } = await run({ setup });
    expect({ code, markedLine }).toEqual({ code: exitCode.invalid, markedLine: LINES.setup });
    expect(await readFindings(project)).toMatchObject([
      { kind: "uncaught-error", story: { failedAt: [{ line: LINES.setup }] } },
      { kind: "lost-element", severity: "error" },
    ]);
  });

  describe("with uncaught timeouts under a partition", () => {
    const ping = 'node.every(100, () => { node.rpc(node.peers[0], message("ping"), {}).then(() => {}); });';
    const pong = 'node.on(message("ping"), () => {});';
    const runCut = (setup: string) => run({ setup }, 2, "--at", "0-1s cut n0");

    test("the failure leads, and the timeouts' line is named", async () => {
      const { project, screen } = await runCut(ping + pong);
      expect((await readFindings(project))[0]?.kind).toBe("lost-element");
      expect(screen).toMatch(/timeout[^"]*",\s+from\s+server\.mjs:4/);
    });

    test.each([
      ["a later TypeError", `${pong} setTimeout(() => seen.push(1), 1800);`],
      ["an RPC that the peer does not serve", ""],
      ["an RPC that the peer never answers", 'node.on(message("ping"), () => new Promise(() => {}));'],
    ])("%s leads", async (_, mistake) => {
      const { project } = await runCut(ping + mistake);
      expect((await readFindings(project))[0]).toMatchObject({ kind: "uncaught-error", severity: "error" });
    });
  });

  test("an exception in a run that passes is one warning, and the log has only the user's frames", async () => {
    const broadcast = "seen.add(message); if (message === 1) seen.push(message);";
    const { project, code } = await run({ broadcast }, 1);
    expect(code).toBe(exitCode.valid);
    expect(await readFindings(project)).toMatchObject([
      { kind: "uncaught-error", severity: "warning", story: { failedAt: [{ line: LINES.broadcast }] } },
    ]);
    const logs = readTrace(join(project, "store/latest")).events.filter((event) => event.kind === "log");
    expect(logs.slice(1).map(({ line }) => line)).toEqual([`ERROR     at server.mjs:${LINES.broadcast}`]);
  });

  test("a challenge that passes lists the execution that threw", async () => {
    const broadcast = "seen.add(message); if (message === 1) seen.push(message);";
    const project = createServerProject({ broadcast });
    const { code, out } = await glomers(
      project,
      ...`challenges 3a --module ${form} --virtual --seed 1`.split(" "),
    );
    expect(code).toBe(exitCode.valid);
    expect(findMarkedLine(out)).toBe(LINES.broadcast);
  });

  test("an invalid reply is shown with its value", async () => {
    const { project, markedLine, screen } = await run({ read: 'return { messages: "none" };' });
    // The failed reads must not produce a second finding.
    expect(screen).not.toContain("Also found");
    expect(markedLine).toBe(LINES.read);
    const [finding] = await readFindings(project);
    expect(finding?.story.phrases.headline).toMatchObject({
      id: "reply-has-wrong-value",
      params: { found: { json: '"none"' } },
    });
  });

  test.each([
    ['throw RpcError.abort("no");', "never-ok"],
    ['throw "no";', "uncaught-error"],
  ])("the error reply of `%s` has the line of the throw", async (read, kind) => {
    const { project, markedLine } = await run({ read });
    expect(markedLine).toBe(LINES.read);
    expect((await readFindings(project))[0]?.kind).toBe(kind);
  });

  test.each([
    ["the function that registers the handlers", "node.peers.sort();"],
    ["an init hook", "node.onInit(() => node.every(() => {}, 100));"],
  ])("the exception of %s is marked", async (_, setup) => {
    expect(await run({ setup })).toMatchObject({ markedLine: LINES.setup });
  });

  test("an init hook that never ends gets no advice on stdout", async () => {
    const { screen } = await run({ setup: "node.onInit(() => new Promise(() => {}));" });
    expect(screen).toContain("onInit");
  });
});

test("a challenge that passes warns of timeouts during a partition, but does not list their code", {
  tags: "nightly",
}, async () => {
  const setup = [
    'const share = message("share");',
    "node.on(share, ({ values }) => { for (const value of values) seen.add(value); });",
    "node.every(500, () => { for (const peer of node.peers) node.rpc(peer, share, { values: [...seen] }).then(() => {}); });",
  ].join(" ");
  const command = "challenges 3c --module server.mjs --virtual --seed 1";
  const { code, out } = await glomers(createServerProject({ setup }), ...command.split(" "));
  expect(code, out).toBe(exitCode.valid);
  expect(out).toMatch(/warning: .*timeout.*server\.mjs:4/s);
  expect(out).not.toContain("node.peers");
});
