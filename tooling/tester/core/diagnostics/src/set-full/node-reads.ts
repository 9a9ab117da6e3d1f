/** Indexes the reads of a set by the node that answered them. */

import { type ElementTimeline, type Identity, identityOf, type SetRead } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { nameNode } from "../evidence/operations.ts";

interface LastRead {
  readonly read: SetRead;
  readonly elements: ReadonlySet<Identity>;
}

export class NodeReads {
  readonly #byNode: ReadonlyMap<string, readonly SetRead[]>;
  /** One entry for each node. */
  readonly #lastReads: LastRead[] = [];

  constructor(run: Run, reads: readonly SetRead[]) {
    this.#byNode = Map.groupBy(reads, ({ completion }) => nameNode(run, completion));
    for (const readsOfNode of this.#byNode.values()) {
      const read = readsOfNode.at(-1);
      if (read !== undefined) this.#lastReads.push({ read, elements: new Set(read.values.map(identityOf)) });
    }
  }

  /** The nodes that answered at least one read. */
  get nodes(): readonly string[] {
    return [...this.#byNode.keys()];
  }

  /** In the order of completion. */
  at(node: string): readonly SetRead[] {
    return this.#byNode.get(node) ?? [];
  }

  /**
   * Checks each node's last read, and returns the reads that lack the element. A read counts only if it began
   * after the element was acknowledged or first seen.
   */
  findLastReadsWithout({ element, known }: ElementTimeline): readonly SetRead[] {
    if (known === null) return [];
    const identity = identityOf(element);
    return this.#lastReads
      .filter(({ read, elements }) => read.invocation.index > known.index && !elements.has(identity))
      .map(({ read }) => read);
  }
}
