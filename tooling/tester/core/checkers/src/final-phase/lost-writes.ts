/**
 * Finds the writes that a register has lost to an older value.
 *
 * A weak consistency model lets either of two concurrent writes win, and a write on another node is concurrent
 * until it arrives. But a write must replace a value that its own node had already acknowledged or returned.
 *
 * For a write of the main phase, we require that only on its own node. A retry may deliver the older value to
 * another node afterwards. For a write of the final phase, in which the cluster is idle, we require it everywhere.
 */
import {
  type Datum,
  followCalls,
  lazily,
  listFaults,
  type Nanoseconds,
  type Operation,
  runOfHistory,
} from "@gossip-glomers/trace";
import { type Identity, identityOf, isSameDatum } from "../datum/identity.ts";
import type { CompletedCall } from "../echo/echo.ts";
import { type Cluster, findClient, type LostWrite, listFinalCalls } from "./final-phase.ts";
import { listSteps, type Step } from "./transaction-steps.ts";

/**
 * Virtual time may stand still between two requests, which real time never does. A node with a precise clock
 * then gets equal timestamps only because of the simulator. A clock that counts milliseconds has real ties.
 */
const MIN_WRITE_DISTANCE_NS: Nanoseconds = 1000;

export interface Write extends Step {
  readonly call: CompletedCall;
}

/** Checks the reads of the final phase against the writes of the main phase. */
export class MainWrites {
  readonly #history: readonly Operation[];
  readonly #cluster: Cluster;
  readonly #getWritesByKey = lazily(() => indexMainWrites(this.#history));
  readonly #getClockFaults = lazily(() =>
    listFaults(runOfHistory(this.#history)).filter(({ kind }) => kind === "clock"),
  );

  constructor(history: readonly Operation[], cluster: Cluster) {
    this.#history = history;
    this.#cluster = cluster;
  }

  findLastAcknowledged(key: Datum): CompletedCall | undefined {
    return this.#list(key).findLast(isAcknowledged)?.call;
  }

  /** Finds a write that the reading node acknowledged after it had acknowledged the value that it returned. */
  findLostOwnWrite(reader: CompletedCall, read: Step): LostWrite | undefined {
    const node = this.#findNode(reader);
    const isOwn = (write: Write): boolean => isAcknowledged(write) && this.#findNode(write.call) === node;
    const sources = this.#listSources(read);
    const older = sources.at(-1);
    if (older === undefined || !sources.every(isOwn)) return undefined;
    const lost = this.#list(read.key).findLast((write) => isOwn(write) && this.#mustReplace(write, older));
    return lost === undefined ? undefined : toLostWrite(lost, older, older.call);
  }

  /** Checks whether a read returned a value that the node of `overwrite` already had. */
  findLostOverwrite(read: Step, overwrite: Write): LostWrite | undefined {
    const older = this.#listSources(read).at(-1);
    if (older === undefined || !this.#mustReplace(overwrite, older)) return undefined;
    const earlierReads = listFinalCalls(this.#history).filter(
      ({ completion }) =>
        completion.type === "ok" &&
        completion.index < overwrite.call.invocation.index &&
        listSteps(completion, "read").some((step) => isSameStep(step, read)),
    );
    // If no node had the value just before the overwrite, a retry has delivered it since.
    if (earlierReads.length === 0) return undefined;
    const writer = this.#findNode(overwrite.call);
    const calls = isAcknowledged(older) ? [older.call, ...earlierReads] : earlierReads;
    const earlier = calls.find((call) => this.#findNode(call) === writer);
    return earlier === undefined ? undefined : toLostWrite(overwrite, older, earlier);
  }

  /** Last-write-wins may prefer the older write if a wall clock was wrong at any time between the two. */
  #mustReplace({ call: newer }: Write, { call: older }: Write): boolean {
    if (newer.invocation.time - older.completion.time < MIN_WRITE_DISTANCE_NS) return false;
    return !this.#getClockFaults().some(
      ({ from, to }) => from <= newer.completion.time && older.invocation.time <= to,
    );
  }

  /** A script may write the same value several times. */
  #listSources(read: Step): readonly Write[] {
    return this.#list(read.key).filter(({ value }) => isSameDatum(value, read.value));
  }

  #list(key: Datum): readonly Write[] {
    return this.#getWritesByKey().get(identityOf(key)) ?? [];
  }

  #findNode({ invocation }: CompletedCall): number {
    return findClient(invocation, this.#cluster.concurrency) % this.#cluster.nodeCount;
  }
}

/** Lists each key's writes in the order of their completions. Omits the writes that definitely failed. */
function indexMainWrites(history: readonly Operation[]): ReadonlyMap<Identity, readonly Write[]> {
  const writesByKey = new Map<Identity, Write[]>();
  followCalls(
    history,
    (invocation) => invocation,
    (completion, invocation) => {
      if (completion.type === "fail" || invocation === undefined || invocation.final === true) return;
      const call = { invocation, completion };
      for (const { key, value } of listSteps(invocation, "write"))
        writesByKey.getOrInsertComputed(identityOf(key), () => []).push({ key, value, call });
    },
  );
  return writesByKey;
}

function isAcknowledged({ call }: Write): boolean {
  return call.completion.type === "ok";
}

function isSameStep(a: Step, b: Step): boolean {
  return isSameDatum(a.key, b.key) && isSameDatum(a.value, b.value);
}

function toLostWrite({ key, value, call }: Write, older: Write, earlier: CompletedCall): LostWrite {
  return { kind: "lost-write", key, write: call, value, olderValue: older.value, earlier };
}
