/**
 * Keeps the simulator's thread and the nodes of a run on one core. Only one of them runs at a time, yet the kernel
 * spreads them out, so each turn would wake an idle core whose caches lack the turn's data.
 *
 * The kernel cannot move a pinned thread away from a busy core. So a run is left unpinned at regular intervals, and then
 * stays wherever the kernel has put it. Node cannot set an affinity, so a fork server does.
 */
import { getThreadId } from "../thread-timer.ts";
import type { Channel } from "./channel.ts";
import { type ForkServer, ServerFailed } from "./fork-server.ts";

/** An interval takes at most about a second. */
export const TURNS_PER_INTERVAL = 2_000;
/** Each interval begins with these. */
export const UNPINNED_TURNS = 100;

type Node = Pick<Channel, "pid" | "isOpen">;
type Server = Pick<ForkServer, "ask">;

export class SharedCore {
  readonly #getServer: () => Server;
  /** It is 0 on a system other than Linux. */
  readonly #threadId = getThreadId();
  #nodes: readonly Node[] = [];
  #turnCount = 0;
  /** Null while the run is not pinned. */
  #pinningServer: Server | null = null;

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
    if (phase !== UNPINNED_TURNS || this.#threadId === 0) return;
    this.#pinningServer = this.#getServer();
    this.#ask(this.#pinningServer, "pin");
  }

  /** Call it before a node ends, because the thread outlives the run. */
  unpin(): void {
    if (this.#pinningServer !== null) this.#ask(this.#pinningServer, "unpin");
    this.#pinningServer = null;
  }

  #listRunningNodes(): readonly Node[] {
    return this.#nodes.filter(({ isOpen }) => isOpen);
  }

  #ask(server: Server, request: "pin" | "unpin"): void {
    const pids = this.#listRunningNodes().map(({ pid }) => pid);
    try {
      server.ask([request, process.pid, this.#threadId, ...pids].join(" "));
    } catch (error) {
      // The nodes are lost with it, which their next turn reports.
      if (!(error instanceof ServerFailed)) throw error;
    }
  }
}
