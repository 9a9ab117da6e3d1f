/** Runs a node in a child process, with helpers to exchange messages with it. */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** How a process ended. */
export interface Ended {
  readonly code: number | null;
  readonly stderr: string;
  /** The lines of stdout that `receive` has not consumed. */
  readonly stdout: readonly string[];
}

export interface Child {
  readonly process: ChildProcessWithoutNullStreams;
  /** Writes raw text to stdin. */
  write(text: string): void;
  /** Sends a body from client c1. */
  send(body: object): void;
  /** Resolves to the body of the next message. Rejects if the process exits first. */
  receive(): Promise<{ readonly [key: string]: unknown }>;
  /** Closes stdin, and resolves when the process has exited. */
  end(): Promise<Ended>;
  /** Resolves when the process has exited. */
  ended: Promise<Ended>;
}

export function start(bin: string, args: readonly string[] = [], env: Record<string, string> = {}): Child {
  return startCommand(process.execPath, [bin, ...args], env);
}

export function startCommand(file: string, args: readonly string[], env: Record<string, string>): Child {
  const child = spawn(file, args, { env: { ...process.env, LOG_LEVEL: "", ...env } });
  let stderr = "";
  child.stderr.on("data", (chunk: Buffer) => {
    stderr += chunk.toString();
  });
  // Ignore EPIPE. The exit code and stderr explain an early exit better.
  child.stdin.on("error", () => {});
  const lines: string[] = [];
  const waiting: ((line: string) => void)[] = [];
  createInterface({ input: child.stdout }).on("line", (line) => {
    const next = waiting.shift();
    if (next) next(line);
    else lines.push(line);
  });
  const ended = once(child, "close").then(() => ({ code: child.exitCode, stderr, stdout: lines }));
  const self: Child = {
    process: child,
    write: (text) => void child.stdin.write(text),
    send: (body) => self.write(`${JSON.stringify({ src: "c1", dest: "n0", body })}\n`),
    async receive() {
      const line =
        lines.shift() ??
        (await Promise.race([
          new Promise<string>((resolve) => waiting.push(resolve)),
          ended.then(({ code }) =>
            Promise.reject(new Error(`the node ended with ${code}; its stderr:\n${stderr}`)),
          ),
        ]));
      return JSON.parse(line).body;
    },
    end() {
      child.stdin.end();
      return ended;
    },
    ended,
  };
  return self;
}
