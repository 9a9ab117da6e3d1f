/**
 * A process that loads a language runtime once, and then forks the nodes. Forking is about 100 times faster
 * than a fresh start.
 */
import { spawn } from "node:child_process";
import { closeSync, constants, openSync, readFileSync } from "node:fs";
import { Channel, ProcessLost } from "./channel.ts";
import { type Keeper, openPlaceholder } from "./keeper.ts";
import { trackMemory } from "./memory.ts";
import { readProcessState } from "./process-state.ts";
import { type Effect, ProtocolError, type Reply, readNumber } from "./protocol.ts";

/**
 * The CPU limit for startup. If our runner fails to load, the program may loop forever. Without this limit,
 * that loop would be misreported as a node's step timeout.
 */
const MAX_START_CPU_MS = 3_000;

export interface ServerCommand {
  readonly executable: string;
  readonly args: readonly string[];
  readonly directory: string;
  readonly env: NodeJS.ProcessEnv;
}

/** The values that differ between nodes forked from one server. */
export interface Identity {
  readonly seed: number;
  /** The PID that the program sees. */
  readonly pid: number;
}

/** The server failed to start or to fork. Callers embed the message in a longer sentence. */
export class ServerFailed extends Error {
  override readonly name: string = "ServerFailed";
}

export class ForkServer {
  readonly #keeper: Keeper;
  /** The server's log file. It is deleted when the server fails, so we keep it open to read the error. */
  readonly #logFd: number;
  readonly #requestFd: number;
  /**
   * The server's PID. Holds the launcher's PID until the launcher forks the server. Undefined if the launch
   * failed.
   */
  #pid: number | undefined;
  #channel: Channel | null = null;

  /** Does not wait, so that several servers can load at the same time. */
  constructor(keeper: Keeper, { executable, args, directory, env }: ServerCommand) {
    this.#keeper = keeper;
    const logPath = keeper.createPath();
    const requests = keeper.createFifo();
    const placeholder = openPlaceholder(requests);
    this.#requestFd = openSync(requests, constants.O_WRONLY);
    const readFd = openSync(requests, constants.O_RDONLY);
    const logFd = openSync(logPath, "w");
    this.#logFd = openSync(logPath, "r");
    const stdio = ["ignore" as const, logFd, logFd, readFd, keeper.replyFd];
    // `detached` creates a process group, which the nodes inherit.
    const launcher = spawn(executable, args, { cwd: directory, env, stdio, detached: true });
    launcher.on("error", () => {}).unref();
    this.#pid = launcher.pid;
    if (launcher.pid !== undefined) keeper.adopt(launcher.pid);
    for (const fd of [placeholder, readFd, logFd]) closeSync(fd);
  }

  /** @throws {ServerFailed} */
  fork({ seed, pid }: Identity): Channel {
    return this.#use((channel) => {
      const requests = this.#keeper.createPath();
      const realPid = readPid(channel.exchange(`fork ${seed} ${pid}`, requests));
      trackMemory(realPid);
      const placeholder = openPlaceholder(requests);
      return new Channel(this.#keeper, realPid, openSync(requests, constants.O_WRONLY), placeholder);
    });
  }

  /**
   * Sends a language-specific request to the server. No node may have a reply pending.
   * @throws {ServerFailed}
   */
  ask(head: string): readonly Effect[] {
    return this.#use((channel) => channel.exchange(head).effects);
  }

  hasEnded(): boolean {
    return this.#pid === undefined || readProcessState(this.#pid) === "ended";
  }

  close(): void {
    closeSync(this.#requestFd);
    closeSync(this.#logFd);
  }

  #use<Result>(action: (channel: Channel) => Result): Result {
    try {
      this.#channel ??= this.#connect();
      return action(this.#channel);
    } catch (error) {
      if (!(error instanceof ProcessLost || error instanceof ProtocolError)) throw error;
      this.#keeper.close();
      const lastLine = readFileSync(this.#logFd, "utf8").trim().split("\n").at(-1);
      throw new ServerFailed(lastLine || error.message);
    }
  }

  #connect(): Channel {
    if (this.#pid === undefined) throw new ServerFailed("its executable does not start");
    const launcher = new Channel(this.#keeper, this.#pid, this.#requestFd);
    const reply = launcher.exchange("start", "", MAX_START_CPU_MS);
    this.#pid = readPid(reply);
    return new Channel(this.#keeper, this.#pid, this.#requestFd);
  }
}

function readPid({ effects: [effect] }: Reply): number {
  if (effect?.[0] !== "forked") throw new ProtocolError("the server has not forked");
  const pid = readNumber(effect, 1);
  // Validate the PID, because signalling 0 or less would hit a whole process group.
  if (!Number.isInteger(pid) || pid <= 1) throw new ProtocolError(`${pid} is no id of a process`);
  return pid;
}
