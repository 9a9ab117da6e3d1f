/**
 * Keeps the simulator's thread and the nodes of a run on one core. Only one of them runs at a time, yet the kernel
 * spreads them out, so each turn would wake an idle core whose caches lack the turn's data.
 *
 * The kernel cannot move a pinned thread away from a busy core. So the run is unpinned for the first turns of each
 * interval, and is then pinned to the core that the kernel has chosen. Node.js cannot set an affinity, so a fork server does.
 */
import { getThreadId } from "../thread-timer.ts";
import type { Channel } from "./channel.ts";
import { type ForkServer, ServerFailed } from "./fork-server.ts";

/** An interval takes at most about a second. */
export const TURNS_PER_INTERVAL = 2_000;
/** The number of turns at the start of each interval in which the kernel may move the run. */
export const UNPINNED_TURNS = 100;

type Node = Pick<Channel, "pid" | "isOpen">;
type Server = Pick<ForkServer, "ask">;

export class SharedCore {
  readonly #getServer: () => Server;
  /** 0 on systems other than Linux. */
  readonly #threadId = getThreadId();
  #nodes: readonly Node[] = [];
  #turnCount = 0;
  #isPinned = false;

  /** @param getServer - must start a new server if the earlier one is lost */
  constructor(getServer: () => Server) {
    this.#getServer = getServer;
  }

  addNode(node: Node): void {
    this.#nodes = [...this.#listRunningNodes(), node];
  }

  /** Call it before each turn. */
  noteTurn(): void {
    this.#turnCount += 1;
    const phase = this.#turnCount % TURNS_PER_INTERVAL;
    if (phase === 0) this.unpin();
    if (phase === UNPINNED_TURNS) this.#pin();
  }

  /**
   * Unpins the whole run, until `noteTurn` pins it again. Call it whenever a node ends: that may be the end of the
   * run, and the thread must not stay pinned for its later work.
   */
  unpin(): void {
    if (!this.#isPinned) return;
    this.#isPinned = false;
    const hasAnswered = this.#ask("unpin");
    // If the server was lost, the second request goes to a new one.
    if (!hasAnswered) this.#ask("unpin");
  }

  #pin(): void {
    const isLinux = this.#threadId !== 0;
    if (!isLinux) return;
    this.#isPinned = true;
    this.#ask("pin");
  }

  #listRunningNodes(): readonly Node[] {
    return this.#nodes.filter(({ isOpen }) => isOpen);
  }

  /** Returns false if the server is lost. Its nodes end with it, so the loss is reported when one of them next runs. */
  #ask(request: "pin" | "unpin"): boolean {
    const pids = this.#listRunningNodes().map(({ pid }) => pid);
    try {
      this.#getServer().ask([request, process.pid, this.#threadId, ...pids].join(" "));
      return true;
    } catch (error) {
      if (error instanceof ServerFailed) return false;
      throw error;
    }
  }
}
