/** A single node in a child process, whose data directory and `lin-kv` outlive its restarts. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { createLinKv } from "@gossip-glomers/kv-client/services";
import { encodeCanonically, type Json } from "@gossip-glomers/protocol";

const PRINT_MEMORY = `data:text/javascript,process.on("exit", () => {
  gc();
  const { heapUsed, external } = process.memoryUsage();
  console.error(JSON.stringify({ heapBytes: heapUsed + external, peakBytes: process.resourceUsage().maxRSS * 1024 }));
})`;

const MAX_ATTEMPTS = 20;

interface Memory {
  /** What a garbage collection leaves at the end of the process. */
  readonly heapBytes: number;
  /** The greatest resident size of the process. */
  readonly peakBytes: number;
}

interface RunningProcess {
  readonly child: ChildProcessWithoutNullStreams;
  readonly lines: AsyncIterator<string>;
  readonly log: Promise<string>;
}

export class StoredNode implements Disposable {
  readonly #bin: string;
  readonly #directory = mkdtempSync(join(tmpdir(), "glomers-bench-"));
  readonly #linKv = createLinKv<Json>({
    areEqual: (a, b) => encodeCanonically(a) === encodeCanonically(b),
    encode: encodeCanonically,
    format: encodeCanonically,
  });
  #running: RunningProcess | undefined;
  #lastMsgId = 0;

  constructor(bin: string) {
    this.#bin = bin;
  }

  /** The total size of the files in the data directory. */
  get journalBytes(): number {
    const sizes = readdirSync(this.#directory).map((name) => statSync(join(this.#directory, name)).size);
    return sizes.reduce((sum, size) => sum + size, 0);
  }

  /** Starts the process, and resolves when it has replied to `init`. */
  async start(): Promise<void> {
    const env = { PATH: process.env.PATH, GLOMERS_DATA_DIR: this.#directory };
    const child = spawn(process.execPath, ["--expose-gc", "--import", PRINT_MEMORY, this.#bin], { env });
    const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    this.#running = { child, lines, log: text(child.stderr) };
    await this.exchange([{ type: "init", node_id: "n0", node_ids: ["n0"] }]);
  }

  /**
   * Sends the requests together, and waits for their replies.
   * @throws {Error} if a reply is an error
   */
  async exchange(bodies: readonly object[]): Promise<void> {
    const [error] = await this.#collectErrors(bodies);
    if (error !== undefined) throw new Error(`${this.#bin} replied with an error: ${error}`);
  }

  /** Repeats a request while it fails, as it may until a restarted node has caught up. */
  async retry(body: object): Promise<void> {
    for (let attempt = 1; attempt < MAX_ATTEMPTS; attempt += 1) {
      const errors = await this.#collectErrors([body]);
      if (errors.length === 0) return;
    }
    await this.exchange([body]);
  }

  /** Sends the requests, and serves `lin-kv` until each has a reply. Returns the replies that are errors. */
  async #collectErrors(bodies: readonly object[]): Promise<string[]> {
    const { child, lines, log } = this.#getRunning();
    child.stdin.write(
      bodies.map((body) => formatLine("c1", { ...body, msg_id: ++this.#lastMsgId })).join(""),
    );
    const errors: string[] = [];
    let replyCount = 0;
    while (replyCount < bodies.length) {
      const { done, value: line } = await lines.next();
      if (done) throw new Error(`${this.#bin} exited before it replied: ${await log}`);
      const { dest, body } = JSON.parse(line);
      if (dest === "lin-kv") {
        child.stdin.write(formatLine(dest, { ...this.#linKv("n0", body), in_reply_to: body.msg_id }));
        continue;
      }
      if (body.type === "error") errors.push(line);
      replyCount += 1;
    }
    return errors;
  }

  /** Ends the input, and resolves when the process has exited. */
  async stop(): Promise<Memory> {
    const { child, log } = this.#getRunning();
    child.stdin.end();
    await once(child, "close");
    this.#running = undefined;
    // The node's own log comes before the line that `PRINT_MEMORY` prints.
    const lastLine = (await log).trimEnd().split("\n").at(-1);
    return JSON.parse(lastLine ?? "");
  }

  [Symbol.dispose](): void {
    this.#running?.child.kill();
    rmSync(this.#directory, { recursive: true });
  }

  #getRunning(): RunningProcess {
    if (this.#running === undefined) throw new Error("The node is not running. Call start first.");
    return this.#running;
  }
}

function formatLine(src: string, body: object): string {
  return `${JSON.stringify({ src, dest: "n0", body })}\n`;
}
