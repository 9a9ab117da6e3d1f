import { execFileSync, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Channel } from "./channel.ts";

export interface ServerCommand {
  readonly command: readonly string[];
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
}

/** A process that loads a runtime once, and forks the nodes. */
export class ForkServer {
  readonly #channel: Channel;

  constructor({ command, directory, env }: ServerCommand) {
    const folder = mkdtempSync(join(tmpdir(), "glomers-"));
    execFileSync("mkfifo", ["requests", "replies"], { cwd: folder });
    const script = 'exec "$@" 3<"$0/requests" 4>"$0/replies"';
    spawn("/bin/sh", ["-c", script, folder, ...command], { cwd: directory, stdio: "ignore", env }).unref();
    this.#channel = new Channel(folder);
    rmSync(folder, { recursive: true });
  }

  fork(seed: number): Channel {
    const folder = mkdtempSync(join(tmpdir(), "glomers-"));
    if (this.#channel.exchange(`fork ${seed}`, Buffer.from(folder)) === null)
      throw new Error("the fork server has ended");
    const channel = new Channel(folder);
    rmSync(folder, { recursive: true });
    return channel;
  }
}
