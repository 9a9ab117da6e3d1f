/**
 * Pins the simulator's thread and a run's nodes to one core. They take turns, so only one runs at a time.
 * Without pinning, the kernel spreads them across cores, and each turn wakes an idle core with cold caches.
 *
 * The kernel cannot move a pinned thread away from a busy core. So we unpin the run for the first turns of
 * each interval, and then pin it to the core that the kernel chose. A fork server sets the CPU affinity,
 * because Node.js cannot.
 */
import { getThreadId } from "../thread-timer.ts";
import type { Channel } from "./channel.ts";
import { type ForkServer, ServerFailed } from "./fork-server.ts";

/** We unpin the run once per interval. An interval lasts about a second at most. */
export const TURNS_PER_INTERVAL = 2_000;
/**
 * Each interval starts with this many unpinned turns, so that the kernel can move the run to another core.
 */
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
   * Unpins the whole run until `noteTurn` pins it again. Call this whenever a node exits. The run may be over
   * at that point, and the thread must not stay pinned afterwards.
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

  /**
   * Returns false if the fork server has died. The server's nodes die with it, so the failure is reported on
   * a node's next turn.
   */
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
