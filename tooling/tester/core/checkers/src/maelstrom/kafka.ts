/**
 * Computes our verdict and Maelstrom's verdict on a kafka history (MAELSTROM.md 14). Both count the anomalies
 * of Jepsen's checker. Our verdict also counts messages that nobody sent, messages missing from a node's
 * final polls, polls that start too late, and offsets that nobody committed.
 *
 * If Maelstrom's analysis would throw, its verdict is unknown, but ours is still computed.
 */
import {
  completeOpenCalls,
  type DatumRecord,
  itemsOf,
  lacksPollResult,
  type Operation,
  type Run,
} from "@gossip-glomers/trace";
import { analyse, type LogAnalysis } from "../kafka/analysis.ts";
import { findAnomalies, listAllowedTypes } from "../kafka/anomalies.ts";
import type { CasesByType, LogCase } from "../kafka/cases.ts";
import { findInventedCommits, type InventedCommit, inventedCommitCase } from "../kafka/commits.ts";
import { findUnseenAtEnd } from "../kafka/final-polls.ts";
import { findWorstRealtimeLag, type Lag } from "../kafka/realtime-lag.ts";
import { buildKafkaResult } from "../kafka/result.ts";
import { findSkippedStarts } from "../kafka/skipped-starts.ts";
import { findUnseen, type Unseen } from "../kafka/unseen.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { selectVerdict, type Validity, type Verdict } from "../verdict.ts";
import { FAILURE_ERRORS, findMaelstromFailure, type MaelstromFailure } from "./kafka-failures.ts";

/** No poll succeeded, or the history lacks the results of the final polls. */
type BlindSpot = "no-poll" | "unrecorded-polls";

export interface KafkaAnalysis {
  readonly kind: "kafka";
  readonly log: LogAnalysis;
  /** The disallowed Jepsen anomalies that were found, by type, except `unseen`. */
  readonly anomalies: CasesByType;
  /** Anomalies that a correct system can also produce. */
  readonly allowed: CasesByType;
  readonly unseen: Unseen | null;
  /**
   * Set if the history lacks the polls needed to prove that a message was never seen. `unseen` then does not
   * affect the verdict.
   */
  readonly blindSpot: BlindSpot | null;
  readonly unseenAtEnd: readonly LogCase[];
  readonly skippedStarts: readonly LogCase[];
  readonly inventedCommits: readonly InventedCommit[];
  /** True for our verdict. False for Maelstrom's, which ignores the three lists above. */
  readonly isByDefinition: boolean;
  readonly worstLag: Lag | null;
  /** Why Maelstrom's own analysis throws on this history, if it does. */
  readonly failure: MaelstromFailure | undefined;
}

/**
 * Judges the sends and polls of a history. If the run recorded network messages, also judges the committed
 * offsets.
 *
 * @returns the fields of `buildKafkaResult`. Maelstrom's verdict adds `error` if Maelstrom's analysis would
 * throw.
 * @throws {MalformedOperationError} if a send or a poll is malformed
 */
export function checkKafka(
  run: Run,
  { maelstromCompat = false }: Partial<CheckOptions> = {},
): Verdict<KafkaAnalysis> {
  const asRecorded = analyseHistory(run, run.history);
  const completed = completeOpenCalls(run.history);
  const definition = judgeByDefinition(
    completed === run.history ? asRecorded : analyseHistory(run, completed),
  );
  return selectVerdict({ definition, maelstrom: judgeAsMaelstrom(asRecorded) }, maelstromCompat);
}

function analyseHistory(run: Run, history: readonly Operation[]): KafkaAnalysis {
  const log = analyse(run, history);
  const found = [...findAnomalies(log)];
  const allowedTypes = listAllowedTypes(log);
  const worstLag = findWorstRealtimeLag(
    log,
    history.filter(({ final }) => final !== true),
  );
  const blindSpot = findBlindSpot(log);
  return {
    kind: "kafka",
    log,
    anomalies: new Map(found.filter(([type]) => !allowedTypes.has(type))),
    allowed: new Map(found.filter(([type]) => allowedTypes.has(type))),
    unseen: findUnseen(log),
    blindSpot,
    unseenAtEnd: findUnseenAtEnd(log),
    skippedStarts: findSkippedStarts(log),
    inventedCommits: findInventedCommits(log),
    isByDefinition: false,
    worstLag,
    failure: findMaelstromFailure(log, worstLag !== null || blindSpot === "unrecorded-polls"),
  };
}

function judgeAsMaelstrom(recorded: KafkaAnalysis): Verdict<KafkaAnalysis> {
  // Jepsen counts unseen messages even if nobody polled.
  const analysis = recorded.blindSpot === "no-poll" ? { ...recorded, blindSpot: null } : recorded;
  const { anomalies, failure } = analysis;
  const result = buildResult(analysis, anomalies);
  const valid = anomalies.size === 0 && !isUnseenCounted(analysis);
  if (failure === undefined) return { valid, result, analysis };
  return { valid: "unknown", result: { error: FAILURE_ERRORS[failure.kind], ...result }, analysis };
}

function judgeByDefinition(analysis: KafkaAnalysis): Verdict<KafkaAnalysis> {
  const { log, unseenAtEnd, skippedStarts, inventedCommits, failure } = analysis;
  // Ignore `empty-transaction-graph`: Elle rejects a history without dependencies, although nothing in it is
  // wrong.
  const anomalies = new Map([...analysis.anomalies].filter(([type]) => type !== "empty-transaction-graph"));
  const all = new Map<string, readonly LogCase[]>(anomalies);
  if (failure?.kind === "phantom") all.set("phantom", failure.cases);
  if (unseenAtEnd.length > 0) all.set("unseen-at-end", unseenAtEnd);
  if (skippedStarts.length > 0) all.set("poll-skips-first", skippedStarts);
  if (inventedCommits.length > 0) all.set("invented-commit", inventedCommits.map(inventedCommitCase));

  let valid: Validity = all.size === 0 && !isUnseenCounted(analysis);
  const wasAnyMessagePolled = [...log.acknowledgedReads.values()].some((values) => values.size > 0);
  if (valid && !wasAnyMessagePolled) valid = "unknown";
  const result = buildResult(analysis, all);
  return { valid, result, analysis: { ...analysis, anomalies, isByDefinition: true } };
}

function isUnseenCounted({ unseen, blindSpot }: KafkaAnalysis): boolean {
  return unseen !== null && blindSpot === null;
}

function buildResult(
  analysis: KafkaAnalysis,
  anomalies: ReadonlyMap<string, readonly LogCase[]>,
): DatumRecord {
  const { log, allowed, unseen, blindSpot, worstLag } = analysis;
  const allowedTypes = new Set<string>(allowed.keys());
  if (blindSpot === "no-poll") allowedTypes.add("unseen");
  // If the history lacks the final polls' results, report no unseen messages. Those polls may have returned
  // them.
  const knownUnseen = blindSpot === "unrecorded-polls" ? null : unseen;
  return buildKafkaResult(log, new Map([...anomalies, ...allowed]), knownUnseen, worstLag, allowedTypes);
}

function findBlindSpot(log: LogAnalysis): BlindSpot | null {
  if (!log.completed.some(({ operation, hasPoll }) => hasPoll && operation.type === "ok")) return "no-poll";
  return hasUnrecordedPolls(log) ? "unrecorded-polls" : null;
}

/**
 * Detects a Maelstrom 0.2.3 history.edn that was loaded without history.txt (MAELSTROM.md 10.7). There are
 * two clues: the final polls have no results, and the final `assign` operations have integer keys instead of
 * strings. In any other history, we follow Jepsen and treat a poll without a result as empty.
 */
function hasUnrecordedPolls({ history, identifyKey }: LogAnalysis): boolean {
  const lastAssign = history.findLast(({ f }) => f === "assign");
  const keys = itemsOf(lastAssign?.value ?? null) ?? [];
  const hasIntegerForString = keys.some(
    (key) => typeof key === "number" && typeof identifyKey(key) === "string",
  );
  return hasIntegerForString && history.some(lacksPollResult);
}
