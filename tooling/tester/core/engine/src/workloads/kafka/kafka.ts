/** The workload `kafka` (MAELSTROM.md 10.7): one log per key, which clients append to and consume. */
import { LIST_OFFSETS } from "@gossip-glomers/checkers";
import { kafka } from "@gossip-glomers/protocol";
import type {
  Completion,
  Connection,
  Invocation,
  Workload,
  WorkloadClient,
} from "@gossip-glomers/simulator/workloads";
import { type Datum, isVector, keyword } from "@gossip-glomers/trace";
import { findHighestOffsets, getArguments, incrementOffset, type Offset, raiseOffset } from "./offsets.ts";
import { generateFinalPhase, generateMainPhase, type KafkaOptions } from "./operations.ts";

export function createKafkaWorkload(options: KafkaOptions): Workload {
  return {
    name: "kafka",
    reusableClients: false,
    errors: { kind: "standard", idempotent: new Set(["assign", LIST_OFFSETS]) },
    client: (connection) => new KafkaClient(connection),
    generator: ({ concurrency }) => generateMainPhase(options, concurrency),
    finalGenerator: (_, history) => generateFinalPhase(history),
  };
}

/** A producer and consumer, which tracks its position in each assigned log and commits what it has read. */
class KafkaClient implements WorkloadClient {
  readonly #connection: Connection;
  /** For each assigned key, the offset from which the next poll reads. */
  #positions = new Map<string, Offset>();

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  async invoke({ f, value, seekToBeginning }: Invocation): Promise<Completion> {
    switch (f) {
      case "crash":
        // An indeterminate result makes the simulator replace this client, which discards its positions.
        return { type: "info" };
      case "assign":
        return this.#assign(value, seekToBeginning === true);
      case "poll":
        return this.#poll();
      case LIST_OFFSETS:
        return this.#listOffsets(value);
      default:
        return this.#send(value);
    }
  }

  /**
   * Replaces the assigned keys. A newly assigned key starts at offset 0 to match Maelstrom. Maelstrom's
   * client requests the committed offsets, but looks for them in the wrong place (MAELSTROM.md 10.7).
   * Resuming from the commits would skip messages that Maelstrom sees, and we would report them as missed.
   */
  async #assign(value: Datum, seekToBeginning: boolean): Promise<Completion> {
    const keys = toKeys(value);
    if (!seekToBeginning) await this.#connection.call(kafka.list_committed_offsets, { keys });
    const previous = seekToBeginning ? new Map<string, Offset>() : this.#positions;
    this.#positions = new Map(keys.map((key) => [key, previous.get(key) ?? 0]));
    return { type: "ok" };
  }

  async #listOffsets(value: Datum): Promise<Completion> {
    const { reply } = await this.#connection.call(kafka.list_committed_offsets, { keys: toKeys(value) });
    return { type: "ok", value: new Map(Object.entries(reply.offsets)) };
  }

  /** Polls and commits. If the commit fails, the operation fails, but the positions have already advanced. */
  async #poll(): Promise<Completion> {
    const offsets = Object.fromEntries(this.#positions);
    const { reply } = await this.#connection.call(kafka.poll, { offsets });
    const messages = new Map(Object.entries(reply.msgs));
    const highest = findHighestOffsets(messages);
    if (highest.size > 0) {
      // A position never moves back, even if a node returns messages from before the requested offset.
      for (const [key, offset] of highest) raiseOffset(this.#positions, key, incrementOffset(offset));
      await this.#connection.call(kafka.commit_offsets, { offsets: Object.fromEntries(highest) });
    }
    return { type: "ok", value: [[keyword("poll"), messages]] };
  }

  /** Appends the message of `[[:send K M]]`. */
  async #send(value: Datum): Promise<Completion> {
    const [key, msg] = getArguments(value);
    if (typeof key !== "string" || typeof msg !== "number") {
      throw new TypeError("kafka: a send is not [[:send key message]]; this is a bug");
    }
    const { reply } = await this.#connection.call(kafka.send, { key, msg });
    return { type: "ok", value: [[keyword("send"), key, [reply.offset, msg]]] };
  }
}

function toKeys(value: Datum): readonly string[] {
  return isVector(value) ? value.filter((key) => typeof key === "string") : [];
}
