/** The six templates provide the same few features, so they share these tests. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { LanguageName } from "@gossip-glomers/programs/templates";
import { LANGUAGES } from "@gossip-glomers/programs/templates";
import type { Json, WorkloadName } from "@gossip-glomers/protocol";
import { describe, expect, it, onTestFinished } from "vitest";
import { useDebianCrates } from "./debian-crates.ts";
import { environment, fixture, glomers, type TempDirectory } from "./glomers.ts";
import { canTest } from "./languages.ts";

/** The first build in Go compiles its standard library, and that in Rust compiles serde_json. */
export const BUILD_TIMEOUT_MS = 600_000;

/**
 * Rust projects share one target folder to reuse compiled dependencies. Their executables therefore have the
 * same path.
 */
export function getEnvironment(project: string): NodeJS.ProcessEnv {
  return { ...environment, CARGO_TARGET_DIR: join(project, "../target") };
}

type Body = Readonly<Record<string, Json>>;

interface Message {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

interface Toolchain {
  readonly isTested: boolean;
  /** The file in `fixtures/conversation`. */
  readonly fixture: string;
  /** The shell command that builds and starts the node, in its folder. */
  readonly start: string;
}

export const TOOLCHAINS: { readonly [name in LanguageName]: Toolchain } = {
  js: { isTested: true, fixture: "node.mjs", start: "exec ./node.mjs" },
  ts: { isTested: true, fixture: "node.mjs", start: "exec ./node.ts" },
  python: { isTested: canTest("python3"), fixture: "node.py", start: "exec ./node.py" },
  go: { isTested: canTest("go"), fixture: "main.go", start: "go build -o node . && exec ./node" },
  ruby: { isTested: canTest("ruby"), fixture: "node.rb", start: "exec ./node.rb" },
  rust: { isTested: canTest("cargo"), fixture: "main.rs", start: "exec cargo run --quiet" },
};

export const COMPILED_LANGUAGES: readonly LanguageName[] = ["go", "rust"];

let projectCount = 0;

export async function createFromTemplate(
  directory: TempDirectory,
  language: LanguageName,
  workload: WorkloadName,
  ...flags: string[]
): Promise<string> {
  projectCount += 1;
  const folder = join(directory.path, `project-${projectCount}`);
  await glomers(directory.path, "new", folder, "--lang", language, "--workload", workload, ...flags);
  if (language === "rust") useDebianCrates(folder);
  return folder;
}

/** Plays the clients, the other node and the services for the node n1. */
function startNode(language: LanguageName, cwd: string) {
  const child = spawn("sh", ["-c", TOOLCHAINS[language].start], { cwd, env: getEnvironment(cwd) });
  onTestFinished(() => void child.kill("SIGKILL"));
  const closed = once(child, "close");
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
    stderr += chunk;
  });
  // Ignore write errors. If the node failed to start, `receiveAny` throws with its stderr.
  child.stdin.on("error", () => {});

  async function receiveAny(): Promise<Message> {
    const { done, value } = await lines.next();
    if (!done) return JSON.parse(value);
    await closed;
    throw new Error(`The node has ended:\n${stderr}`);
  }

  return {
    receiveAny,
    send(src: string, body: Body): void {
      child.stdin.write(`${JSON.stringify({ src, dest: "n1", body })}\n`);
    },
    /** Checks the next message other than a heartbeat, and returns its msg_id. */
    async expectMessage(dest: string, body: Body): Promise<number> {
      let message = await receiveAny();
      while (message.body.type === "heartbeat") message = await receiveAny();
      expect(message).toMatchObject({ src: "n1", dest, body });
      return Number(message.body.msg_id);
    },
    endInput: () => child.stdin.end(),
    async waitForExit(): Promise<{ code: unknown; stderr: string }> {
      const [code] = await closed;
      return { code, stderr };
    },
  };
}

const INIT: Body = { type: "init", msg_id: 1, node_id: "n1", node_ids: ["n1", "n2"] };
const INIT_OK: Body = { type: "init_ok", in_reply_to: 1 };

/** Talks to the node of each language's template over its stdin and stdout. */
export function testConversations(directory: TempDirectory, languages: readonly LanguageName[]): void {
  describe.for(languages)("the template in %s", { timeout: BUILD_TIMEOUT_MS }, (language) => {
    const test = it.skipIf(!TOOLCHAINS[language].isTested);

    test("holds a conversation with an rpc, a timeout, a refused cas and a periodic task", async () => {
      const folder = await createFromTemplate(directory, language, "echo");
      const source = readFileSync(fixture(`conversation/${TOOLCHAINS[language].fixture}`), "utf8");
      const program = language === "ts" ? source.replace("maelstrom.mjs", "maelstrom.ts") : source;
      writeFileSync(join(folder, LANGUAGES[language].source), program);
      const { send, expectMessage, receiveAny, waitForExit } = startNode(language, folder);
      send("c1", INIT);
      await expectMessage("c1", INIT_OK);

      // Two handlers wait at once, and each gets its own reply.
      send("c1", { type: "relay", msg_id: 2, timeout_ms: BUILD_TIMEOUT_MS });
      const firstAsk = await expectMessage("n2", { type: "ask" });
      send("c2", { type: "relay", msg_id: 2, timeout_ms: BUILD_TIMEOUT_MS });
      const secondAsk = await expectMessage("n2", { type: "ask" });
      send("n2", { type: "ask_ok", in_reply_to: secondAsk, answer: "second" });
      await expectMessage("c2", { type: "relay_ok", in_reply_to: 2, answer: "second" });

      // The periodic task repeats while a handler waits.
      const heartbeat = { src: "n1", dest: "n2", body: { type: "heartbeat" } };
      expect([await receiveAny(), await receiveAny()]).toEqual([heartbeat, heartbeat]);
      send("n2", { type: "ask_ok", in_reply_to: firstAsk, answer: "first" });
      await expectMessage("c1", { type: "relay_ok", in_reply_to: 2, answer: "first" });

      // A late reply and a repeated one are ignored.
      send("c1", { type: "relay", msg_id: 3, timeout_ms: 20 });
      const unansweredAsk = await expectMessage("n2", { type: "ask" });
      await expectMessage("c1", { type: "relay_ok", in_reply_to: 3, answer: "timeout" });
      send("n2", { type: "ask_ok", in_reply_to: unansweredAsk, msg_id: 9, answer: "late" });
      send("n2", { type: "ask_ok", in_reply_to: firstAsk, answer: "first" });

      // The handler recognises a refused cas.
      send("c1", { type: "increment", msg_id: 4 });
      const read = await expectMessage("lin-kv", { type: "read", key: "a" });
      send("lin-kv", { type: "read_ok", in_reply_to: read, value: 5 });
      const cas = await expectMessage("lin-kv", {
        type: "cas",
        key: "a",
        from: 5,
        to: 6,
        create_if_not_exists: true,
      });
      send("lin-kv", { type: "error", in_reply_to: cas, code: 22, text: "current value 7 is not 5" });
      const write = await expectMessage("lin-kv", { type: "write", key: "refused", value: 5 });
      send("lin-kv", { type: "write_ok", in_reply_to: write });
      await expectMessage("c1", { type: "increment_ok", in_reply_to: 4 });

      // An error that the handler does not catch becomes indefinite. Like the official Go library, the Go
      // template passes it on.
      send("c1", { type: "increment", msg_id: 5 });
      const failedRead = await expectMessage("lin-kv", { type: "read", key: "a" });
      send("lin-kv", { type: "error", in_reply_to: failedRead, code: 20, text: "key does not exist" });
      const text = expect.stringContaining("key does not exist");
      await expectMessage("c1", { type: "error", in_reply_to: 5, code: language === "go" ? 20 : 13, text });

      // A bug crashes the node, and stderr names the source file.
      send("c1", { type: "crash", msg_id: 6 });
      const { code, stderr } = await waitForExit();
      expect(code).not.toBe(0);
      expect(stderr).toContain("a bug in the handler");
      expect(stderr).toContain(LANGUAGES[language].source);
    });

    // Skip Go. Like the official Go library, its template handles an early message without knowing the node's
    // ID.
    if (language !== "go") {
      test("keeps a message that arrives before init until then", async () => {
        const { send, expectMessage } = startNode(
          language,
          await createFromTemplate(directory, language, "echo"),
        );
        send("n2", { type: "echo", msg_id: 7, echo: "early" });
        send("c1", INIT);
        await expectMessage("c1", INIT_OK);
        await expectMessage("n2", { type: "echo_ok", in_reply_to: 7, echo: "early" });
      });
    }

    test("has an empty node that acknowledges the topology, refuses the rest, and ends with its input", async () => {
      const node = startNode(language, await createFromTemplate(directory, language, "broadcast", "--empty"));
      node.send("c1", INIT);
      await node.expectMessage("c1", INIT_OK);
      node.send("c1", { type: "topology", msg_id: 2, topology: {} });
      await node.expectMessage("c1", { type: "topology_ok", in_reply_to: 2 });
      node.send("c1", { type: "read", msg_id: 3 });
      node.endInput();
      const text = "the read handler is not implemented";
      await node.expectMessage("c1", { type: "error", in_reply_to: 3, code: 10, text });
      expect(await node.waitForExit()).toEqual({ code: 0, stderr: "" });
    });
  });
}
