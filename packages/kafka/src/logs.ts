import type { Json, KafkaEntry } from "@gossip-glomers/protocol";

/**
 * The storage behind the server: one append-only log and one committed offset per key. In this package, "log"
 * alone means one key's sequence of messages, which Kafka calls a partition.
 */
export interface Logs {
  /** Appends a message to a log and resolves to its offset. */
  send(key: string, msg: Json): Promise<number>;
  /** Resolves to a page of entries, starting at `fromOffset`. It may end early, but never skips an entry. */
  poll(key: string, fromOffset: number): Promise<readonly KafkaEntry[]>;
  /**
   * Records that consumers have processed a log up to `offset`. The committed offset never decreases. With
   * gossip, this guarantee is per node and ends at a restart. Other nodes may still list an older offset.
   */
  commitOffset(key: string, offset: number): Promise<void>;
  /** Resolves to a log's committed offset, or to undefined if there is none. */
  readCommittedOffset(key: string): Promise<number | undefined>;
}
