/**
 * Snapshots of the replicated state in lin-kv, which spare a restarted node the replay of all slots (Ongaro and
 * Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, section 7).
 *
 * A snapshot is a compacted list of commands, split into chunks that each fit in a message. A *manifest* under
 * a fixed key describes the latest one.
 *
 * A new snapshot is due once the slots since the last one are larger than it. So a restarted node reads at most
 * twice the live data, plus a constant, and all snapshots together are at most twice as large as all slots.
 *
 * Invariant: a chunk never changes, and a manifest is written only after its chunks. So every manifest describes
 * a complete snapshot. Slots are never deleted, so a lost snapshot or an outdated manifest costs only time.
 */
import { type LinKv, linKv } from "@gossip-glomers/kv-client";
import type { Json, Node } from "@gossip-glomers/protocol";
import { BatchBudget } from "@gossip-glomers/protocol/toolkit";

/** The point in the shared log at which a snapshot was taken. */
export type Position = {
  readonly slotCount: number;
  /** The latest ID of each writer. See `applied-ids.ts`. */
  readonly latestIds: readonly string[];
};

/** The state that snapshots save and restore. */
interface Replica<Command> {
  getPosition(): Position;
  /** Returns commands that rebuild the state from nothing. */
  compact(): readonly Command[];
  canSkipTo(position: Position): boolean;
  restore(position: Position, commands: readonly Command[]): void;
}

type Manifest = Position & {
  /** A random number in the keys of the chunks, so that two writers cannot mix theirs. */
  readonly id: number;
  readonly chunkCount: number;
  /** The size of all chunks. */
  readonly chars: number;
  /** The size of all slots that the snapshot replaces. */
  readonly historyChars: number;
};

/** The slots between two snapshots exceed the first one's size by this much: about 3,000 slots of one send. */
export const SNAPSHOT_GAP_CHARS: number = 2 ** 19;

/** The size of a read and its reply, apart from the value. It makes many small slots count as much as they cost. */
const SLOT_OVERHEAD_CHARS = 128;

const MANIFEST_KEY = "kafka/snapshot";

export class Snapshots<Command extends Json> {
  readonly #node: Node;
  readonly #manifests: LinKv<Manifest>;
  readonly #chunks: LinKv<readonly Command[]>;
  readonly #replica: Replica<Command>;
  readonly #gapChars: number;
  /** The size of all slots that the replica's state reflects. */
  #historyChars = 0;
  /** The value of `#historyChars` at which the next snapshot is due, as far as this node knows. */
  #dueAtChars: number;
  #isSaving = false;

  constructor(node: Node, gapChars: number, replica: Replica<Command>) {
    this.#node = node;
    this.#manifests = linKv(node);
    this.#chunks = linKv(node);
    this.#replica = replica;
    this.#gapChars = gapChars;
    this.#dueAtChars = gapChars;
  }

  recordSlot(value: Json): void {
    this.#historyChars += SLOT_OVERHEAD_CHARS + JSON.stringify(value).length;
  }

  async saveIfDue(): Promise<void> {
    if (this.#isSaving || !this.#isDue) return;
    this.#isSaving = true;
    try {
      // Another node may have saved a snapshot in the meantime.
      await this.#readManifest();
      if (this.#isDue) await this.#save();
    } finally {
      this.#isSaving = false;
    }
  }

  /** Restores the latest snapshot, if that is less to read than the slots that it replaces. */
  async skipAhead(): Promise<void> {
    const manifest = await this.#readManifest();
    if (manifest === undefined || !this.#replica.canSkipTo(manifest)) return;
    if (manifest.chars >= manifest.historyChars - this.#historyChars) return;
    const chunks: (readonly Command[])[] = [];
    for (let index = 0; index < manifest.chunkCount; index += 1) {
      chunks.push(await this.#chunks.read(formatChunkKey(manifest.id, index)));
    }
    // The replica may have passed the snapshot while the chunks were on their way.
    if (!this.#replica.canSkipTo(manifest)) return;
    this.#historyChars = manifest.historyChars;
    this.#replica.restore(manifest, chunks.flat());
  }

  get #isDue(): boolean {
    return this.#historyChars >= this.#dueAtChars;
  }

  async #save(): Promise<void> {
    // Capture everything before the first `await`, because the replica keeps applying slots.
    const chunks = splitIntoChunks(this.#replica.compact());
    const manifest: Manifest = {
      ...this.#replica.getPosition(),
      id: this.#node.runtime.random(),
      chunkCount: chunks.length,
      chars: chunks.reduce((chars, chunk) => chars + JSON.stringify(chunk).length, 0),
      historyChars: this.#historyChars,
    };
    // Postpone first, or a snapshot that the store cannot take would be sent again after every slot.
    this.#postponeNext(manifest);
    for (const [index, chunk] of chunks.entries()) {
      await this.#chunks.write(formatChunkKey(manifest.id, index), chunk, { retry: true });
    }
    await this.#manifests.write(MANIFEST_KEY, manifest, { retry: true });
  }

  async #readManifest(): Promise<Manifest | undefined> {
    const manifest = await this.#manifests.readOr(MANIFEST_KEY, undefined);
    if (manifest !== undefined) this.#postponeNext(manifest);
    return manifest;
  }

  #postponeNext({ historyChars, chars }: Manifest): void {
    this.#dueAtChars = Math.max(this.#dueAtChars, historyChars + chars + this.#gapChars);
  }
}

function splitIntoChunks<Command extends Json>(commands: readonly Command[]): Command[][] {
  let chunk: Command[] = [];
  let budget = new BatchBudget(commands.length);
  const chunks = [chunk];
  for (const command of commands) {
    while (!budget.tryAdd(command)) {
      chunk = [];
      budget = new BatchBudget(commands.length);
      chunks.push(chunk);
    }
    chunk.push(command);
  }
  return chunks;
}

function formatChunkKey(snapshotId: number, index: number): string {
  return `${MANIFEST_KEY}/${snapshotId}/${index}`;
}
