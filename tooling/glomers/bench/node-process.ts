/** A node in a child process, which a benchmark sends requests to. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { on, once } from "node:events";
import { text } from "node:stream/consumers";

const NEWLINE = 10;

/** The node is alone in its cluster, so each line that it prints is a reply. */
const INIT = { type: "init", node_id: "n0", node_ids: ["n0"], msg_id: 1 };

export class NodeProcess {
  readonly #name: string;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #chunks: AsyncIterator<Buffer[]>;
  readonly #stderr: Promise<string>;

  constructor(executable: string, args: readonly string[]) {
    this.#name = args.join(" ");
    // Pass only PATH. Variables such as `NODE_EXTRA_CA_CERTS` can triple startup time, which would skew the
    // ratios.
    this.#child = spawn(executable, args, { env: { PATH: process.env.PATH } });
    this.#chunks = on(this.#child.stdout, "data", { close: ["end"] });
    this.#stderr = text(this.#child.stderr);
  }

  /** An `init` from the first client marks a first start, so the node begins with an empty journal. */
  initialise(): Promise<void> {
    return this.exchange([INIT], "c0");
  }

  /** Sends the requests in one write, and resolves when each has a reply. */
  async exchange(bodies: readonly object[], src = "c1"): Promise<void> {
    const lines = bodies.map((body, id) => `${JSON.stringify({ id, src, dest: "n0", body })}\n`);
    this.#child.stdin.write(lines.join(""));
    let replyCount = 0;
    while (replyCount < bodies.length) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new Error(`${this.#name} exited before it replied: ${await this.#stderr}`);
      const chunk = Buffer.concat(value);
      if (chunk.includes('"type":"error"')) throw new Error(`${this.#name} replied with an error: ${chunk}`);
      for (let at = chunk.indexOf(NEWLINE); at !== -1; at = chunk.indexOf(NEWLINE, at + 1)) replyCount++;
    }
  }

  /** Ends the input, and resolves to the log when the process has exited. */
  async end(): Promise<string> {
    this.#child.stdin.end();
    await once(this.#child, "close");
    return this.#stderr;
  }
}
