/** Checks each read against the README sections "Guarantees" and "Under crashes". */
import assert from "node:assert/strict";
import type { Json } from "@gossip-glomers/protocol";

export class Model {
  /** For each broadcast value, as JSON: the nodes that are known to have it on their current disk. */
  readonly #holdersByValue = new Map<string, Set<string>>();

  broadcast(nodeId: string, value: Json): void {
    const text = JSON.stringify(value);
    const holders = this.#holdersByValue.get(text) ?? new Set();
    holders.add(nodeId);
    this.#holdersByValue.set(text, holders);
  }

  /** A restart that keeps the disk changes nothing in this model. */
  loseDisk(nodeId: string): void {
    for (const holders of this.#holdersByValue.values()) holders.delete(nodeId);
  }

  /** A value is lost only if every node that has it loses its disk. All other values reach every node. */
  spread(nodeIds: readonly string[]): void {
    for (const holders of this.#holdersByValue.values()) {
      if (holders.size === 0) continue;
      for (const nodeId of nodeIds) holders.add(nodeId);
    }
  }

  read(nodeId: string, values: readonly Json[]): void {
    const texts = values.map((value) => JSON.stringify(value));
    assert(new Set(texts).size === texts.length, `Violated: a read is a set\n${nodeId} reads ${texts}`);
    for (const [text, holders] of this.#holdersByValue) {
      assert(
        texts.includes(text) || !holders.has(nodeId),
        `Violated: a node reads its own values, and all that have spread\n${nodeId} misses ${text}`,
      );
    }
    for (const text of texts) {
      const holders = this.#holdersByValue.get(text);
      assert(holders !== undefined, `Violated: only broadcast values are read\n${nodeId} reads ${text}`);
      holders.add(nodeId);
    }
  }
}
