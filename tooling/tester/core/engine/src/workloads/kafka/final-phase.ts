/**
 * The final phase of kafka has three stages:
 *
 * 1. Each node lists the commits that it acknowledged, answers a poll, and lists some other nodes' commits.
 * 2. Maelstrom's final polls read and commit every log.
 * 3. Each node lists its commits again. They must now have reached the offsets that stage 2 committed.
 *
 * Stage 2 does not test whether a node still responds, because even a correct node may take too long to poll
 * all logs.
 */
import {
  type CompletedCall,
  type FinalPhaseRules,
  findClient,
  findUnlistedCommit,
  LIST_OFFSETS,
  type Omission,
} from "@gossip-glomers/checkers";
import type { OpSpec } from "@gossip-glomers/simulator/workloads";
import {
  type Datum,
  type ExactJson,
  type ExactRecord,
  followCalls,
  isExactList,
  isExactRecord,
  itemsOf,
  lazily,
  listCrashes,
  type Nanoseconds,
  type Operation,
  runOfHistory,
} from "@gossip-glomers/trace";
import type { RetryRules } from "../ask-again.ts";
import {
  createStage,
  type FinalOptions,
  type FinalPhase,
  mapNodes,
  splitIntoChunks,
} from "../final-phase.ts";
import { findKnownOffsets, getArguments, getPolledOffsets, type Offset, type Offsets } from "./offsets.ts";
import { FINAL_PHASE_LIMIT_NS, generateFinalPhase, poll } from "./operations.ts";

const RULES: FinalPhaseRules = {
  inspectAnswers(history, { concurrency }) {
    const getFinalCommits = lazily(() => findFinalCommits(history, concurrency));
    return (call) => findUnlistedCommit(call) ?? findOutdatedCommit(call, getFinalCommits);
  },
  // Tolerate a failed `assign`. It asks for other nodes' commits, and the challenge does not require a node
  // to list those.
  isRegularFailure: ({ f }) => f === "assign",
  // A node may refuse a commit that does not advance its offset.
  expectedErrors: { commit_offsets: ["key-does-not-exist", "precondition-failed"] },
};

/**
 * Keeps requests small, so that a node which calls a service once per key can reply before the client's
 * timeout.
 */
const KEYS_PER_REQUEST = 10;

/** Maelstrom's default for `--max-writes-per-key`. */
const USUAL_LOG_LENGTH = 16;

export const kafkaFinalPhase: FinalPhase = {
  ...RULES,
  listStages: (options) => [
    createStage(RULES, options, (history) =>
      mapNodes(options, (node) => {
        const own = listCommittedKeys(history, options, (committer) => committer === node);
        const others = listCommittedKeys(history, options, (committer) => committer !== node);
        return [...createListRequests(own), poll, ...requestOtherNodesCommits(own, others)];
      }),
    ),
    (history) => generateFinalPhase(history, computePollingLimit(history)),
    createStage(RULES, options, (history) =>
      mapNodes(options, (node) =>
        createListRequests(listCommittedKeys(history, options, (committer) => committer === node)),
      ),
    ),
  ],
};

export const KAFKA_RETRY_RULES: RetryRules = {
  send: { changeFields: (_, newValue) => ({ msg: newValue }) },
  poll: {
    changeFields: ({ offsets }, _, history) => ({ offsets: rewindToNewestMessages(offsets, history) }),
    // Later poll replies do not prove that the node has recovered. A client is replaced after an unknown
    // outcome, and the new client sends empty polls. A node can answer those without reading its logs.
    ignoresLaterReplies: true,
  },
  commit_offsets: {
    changeFields({ offsets }) {
      const entries = isExactRecord(offsets) ? Object.entries(offsets) : [];
      return { offsets: Object.fromEntries(entries.slice(0, KEYS_PER_REQUEST)) };
    },
    createAcceptableRequest: createAdvancingCommit,
  },
  list_committed_offsets: {
    changeFields: ({ keys }) => ({ keys: isExactList(keys) ? keys.slice(0, KEYS_PER_REQUEST) : [] }),
    isCheckedByEarlierStage: true,
  },
};

interface FinalCommits {
  /** The index at which the final polls begin. */
  readonly start: number;
  /** For each key, an offset that every client reached. */
  readonly offsets: Offsets;
}

/**
 * Finds a lower bound for each key's committed offset after the final polls. Each client commits the highest
 * offset that it has polled, and a store may apply the clients' commits in any order. The bound is therefore
 * the minimum across all clients. Returns null if the final polls have not begun.
 */
function findFinalCommits(history: readonly Operation[], concurrency: number): FinalCommits | null {
  const start = history.findIndex(({ seekToBeginning }) => seekToBeginning === true);
  if (start < 0) return null;
  const byClient = Map.groupBy(history.slice(start), (op) => findClient(op, concurrency));
  const polledByClient = Array.from({ length: concurrency }, (_, client) =>
    findKnownOffsets((byClient.get(client) ?? []).filter(({ f }) => f === "poll")),
  );
  const offsets = new Map<string, Offset>(polledByClient[0]);
  for (const clientOffsets of polledByClient) {
    for (const [key, offset] of offsets) {
      const clientOffset = clientOffsets.get(key);
      if (clientOffset === undefined) offsets.delete(key);
      else if (clientOffset < offset) offsets.set(key, clientOffset);
    }
  }
  for (const key of listUncertainKeys(history)) offsets.delete(key);
  return { start, offsets };
}

/** Lists the keys of the polls that had an unknown outcome. Their lower commits might still take effect. */
function listUncertainKeys(history: readonly Operation[]): ReadonlySet<string> {
  const assignments = new Map<Operation["process"], Datum>();
  const keys = new Set<string>();
  for (const { type, f, process, value } of history) {
    if (type === "ok" && f === "assign") assignments.set(process, value);
    if (type !== "info" || f !== "poll") continue;
    for (const key of itemsOf(assignments.get(process) ?? null) ?? []) keys.add(String(key));
  }
  return keys;
}

/** Finds a key whose listed offset is below the offset that the final polls committed. */
function findOutdatedCommit(
  { invocation, completion: { value: listed } }: CompletedCall,
  getFinalCommits: () => FinalCommits | null,
): Omission | undefined {
  if (invocation.f !== LIST_OFFSETS || !(listed instanceof Map)) return undefined;
  const commits = getFinalCommits();
  if (commits === null || invocation.index < commits.start) return undefined;
  for (const [key, offset] of listed) {
    const minimum = commits.offsets.get(String(key));
    const isOffset = typeof offset === "number" || typeof offset === "bigint";
    // Skip offset 0, which many nodes treat as "no commit".
    if (isOffset && minimum !== undefined && minimum > 0 && offset < minimum)
      return { kind: "lost-commit", key, isOutdated: true };
  }
  return undefined;
}

/**
 * Returns the time limit for the final polls. A poll may return only one message, so we extend Maelstrom's
 * limit in proportion if a log is longer than usual.
 */
function computePollingLimit(history: readonly Operation[]): Nanoseconds {
  const sends = history.filter(({ type, f }) => type === "invoke" && f === "send");
  let longest = USUAL_LOG_LENGTH;
  for (const { length } of Map.groupBy(sends, ({ value }) => getArguments(value)[0]).values())
    longest = Math.max(longest, length);
  return (FINAL_PHASE_LIMIT_NS * longest) / USUAL_LOG_LENGTH;
}

/**
 * Returns the offsets for retrying a poll. Each offset points at an existing message. If we polled past the
 * end of a log, the node might block until a new message arrives.
 */
function rewindToNewestMessages(offsets: ExactJson | undefined, history: readonly Operation[]): ExactRecord {
  const isPolled = (key: string): boolean => isExactRecord(offsets) && Object.hasOwn(offsets, key);
  const known = [...findKnownOffsets(history)];
  const polled = known.filter(([key]) => isPolled(key));
  const chosen = polled.length > 0 ? polled : known;
  return Object.fromEntries(chosen.slice(0, KEYS_PER_REQUEST));
}

/**
 * Builds a commit that raises one key's offset, because a correct node may refuse a commit that advances
 * nothing. The new offset is above 0, because a node may treat 0 as "no commit".
 */
function createAdvancingCommit(history: readonly Operation[]): ExactRecord | null {
  const committed = findKnownOffsets(history.filter(({ f }) => f === "poll"));
  const known = [...findKnownOffsets(history)];
  const newest = known.findLast(([key, offset]) => offset > (committed.get(key) ?? 0));
  return newest === undefined ? null : { offsets: Object.fromEntries([newest]) };
}

function createListRequests(keys: ReadonlySet<string>): readonly OpSpec[] {
  return splitIntoChunks([...keys], KEYS_PER_REQUEST).map((value) => ({ f: LIST_OFFSETS, value }));
}

/**
 * Asks a node for other nodes' commits. Uses an `assign` operation, so no checker reads the reply. Picks the
 * oldest commits, because they have had the most time to replicate.
 */
function requestOtherNodesCommits(own: ReadonlySet<string>, others: ReadonlySet<string>): readonly OpSpec[] {
  const keys = [...others].filter((key) => !own.has(key));
  return keys.length === 0 ? [] : [{ f: "assign", value: keys.slice(0, KEYS_PER_REQUEST) }];
}

/**
 * Returns the keys whose commits the selected nodes acknowledged. Clients commit as part of each poll, so a
 * successful poll implies a successful commit. Ignores polls that began before the last crash, because the
 * crashed node may have held their commits only in memory. Polls during the downtime still count, because
 * the restart itself erases nothing.
 */
function listCommittedKeys(
  history: readonly Operation[],
  { nodes, concurrency }: FinalOptions,
  includesNode: (node: number) => boolean,
): ReadonlySet<string> {
  const lastCrashIndex = listCrashes(runOfHistory(history)).at(-1)?.startedBy?.operation ?? -1;
  const keys = new Set<string>();
  followCalls(
    history,
    ({ index }) => index > lastCrashIndex,
    (completion, beganAfterCrash) => {
      if (!beganAfterCrash || !includesNode(findClient(completion, concurrency) % nodes.length)) return;
      for (const [key, offset] of getPolledOffsets(completion)) {
        // Skip offset 0, which many nodes treat as "no commit". A consumer starts at 0 either way.
        if (offset > 0) keys.add(key);
      }
    },
  );
  return keys;
}
