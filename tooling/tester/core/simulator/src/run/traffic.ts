/** Detects a likely leader change from the messages between nodes, without knowing their protocol. */

interface Send {
  readonly node: string;
  readonly type: string | null;
}

/**
 * The results of three heuristics, each of which suggests that the sender of a message is taking over as
 * leader.
 */
export interface TakeoverHeuristics {
  /** The sender has just become the node with the highest count of recent messages. */
  readonly becomesBusiest: boolean;
  /** The sender has not sent this message type recently. For example, a candidate starts asking for votes. */
  readonly beginsNewType: boolean;
  /**
   * The sender switched to the most frequent message type. For example, a candidate has won and starts acting
   * as leader.
   */
  readonly beginsMainType: boolean;
}

/**
 * The window of recent messages holds this many messages per node. That covers a few protocol rounds, but is
 * short enough to reveal a change quickly.
 */
const RECENT_SENDS_PER_NODE = 4;

export class Traffic {
  readonly #nodes: readonly string[];
  readonly #recentSends: Send[] = [];
  readonly #countsByType = new Map<string | null, number>();
  readonly #lastTypeByNode = new Map<string, string | null>();
  #busiestNode: string | undefined;

  constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }

  recordSend(node: string, type: string | null): TakeoverHeuristics {
    const beginsNewType = !this.#recentSends.some((send) => send.node === node && send.type === type);
    this.#recentSends.push({ node, type });
    if (this.#recentSends.length > RECENT_SENDS_PER_NODE * this.#nodes.length) this.#recentSends.shift();

    const becomesBusiest = node !== this.#busiestNode && this.#isBusiest(node);
    if (becomesBusiest) this.#busiestNode = node;

    this.#countsByType.set(type, (this.#countsByType.get(type) ?? 0) + 1);
    const beginsMainType = this.#lastTypeByNode.get(node) !== type && this.isMainType(type);
    this.#lastTypeByNode.set(node, type);
    return { becomesBusiest, beginsNewType, beginsMainType };
  }

  /**
   * Whether `type` is the most frequent message type so far. That is usually the type that a leader sends to
   * its followers.
   */
  isMainType(type: string | null): boolean {
    return this.#countsByType.get(type) === Math.max(...this.#countsByType.values());
  }

  #isBusiest(node: string): boolean {
    const count = this.#countRecentSends(node);
    return this.#nodes.every((other) => other === node || this.#countRecentSends(other) < count);
  }

  #countRecentSends(node: string): number {
    return this.#recentSends.filter((send) => send.node === node).length;
  }
}
