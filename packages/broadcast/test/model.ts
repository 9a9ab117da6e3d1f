/** Checks each read against the README sections "Guarantees" and "Under crashes". */
import assert from "node:assert/strict";
import type { Json } from "@gossip-glomers/protocol";

interface Broadcast {
  /** The value as JSON. Several broadcasts may have the same. */
  readonly text: string;
  /** The nodes that are known to have received it since their last restart. */
  readonly holders: Set<string>;
}

export class Model {
  readonly #broadcasts: Broadcast[] = [];

  broadcast(nodeId: string, value: Json): void {
    this.#broadcasts.push({ text: JSON.stringify(value), holders: new Set([nodeId]) });
  }

  restart(nodeId: string): void {
    for (const { holders } of this.#broadcasts) holders.delete(nodeId);
  }

  /** A value is lost only if every node that has it crashes. All other values reach every node. */
  spread(nodeIds: readonly string[]): void {
    for (const { holders } of this.#broadcasts) {
      if (holders.size === 0) continue;
      for (const nodeId of nodeIds) holders.add(nodeId);
    }
  }

  read(nodeId: string, values: readonly Json[]): void {
    const texts = values.map((value) => JSON.stringify(value));
    for (const text of new Set([...texts, ...this.#broadcasts.map((broadcast) => broadcast.text)])) {
      const readCount = texts.filter((other) => other === text).length;
      const broadcasts = this.#broadcasts.filter((broadcast) => broadcast.text === text);
      const dueCount = broadcasts.filter(({ holders }) => holders.has(nodeId)).length;
      const witness = `${nodeId} reads ${text} ${readCount} times`;
      assert(readCount <= broadcasts.length, `Violated: a value is read once per broadcast\n${witness}`);
      assert(
        readCount >= dueCount,
        `Violated: a node reads its own values, and all that have spread\n${witness}`,
      );
      // If the read lacks some copies of the value, we cannot tell which broadcasts the node received.
      if (readCount < broadcasts.length) continue;
      for (const { holders } of broadcasts) holders.add(nodeId);
    }
  }
}
