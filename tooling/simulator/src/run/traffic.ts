/** Watches the messages between nodes for signs that one has taken over. It knows nothing of their protocol. */

interface Send {
  readonly node: string;
  readonly type: string | null;
}

/** The signs that one message gives about its sender. */
export interface TakeoverSigns {
  /** It has now sent more of the recent messages than any other node, and another was the last to do so. */
  readonly becomesBusiest: boolean;
  /** None of its recent messages had this type, as when a candidate asks for votes. */
  readonly beginsNewType: boolean;
  /** It changes from another type to the main one, as when a candidate has won. */
  readonly beginsMainType: boolean;
}

/** Enough for a few rounds of a protocol, and few enough to notice a change soon. */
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

  recordSend(node: string, type: string | null): TakeoverSigns {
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

  /** The main type is the most frequent one so far. A leader usually drives the others with it. */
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
