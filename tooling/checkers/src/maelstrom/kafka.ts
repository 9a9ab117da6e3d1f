/**
 * The two verdicts on kafka (MAELSTROM.md 14). Both count the anomalies of Jepsen's checker. Ours also counts
 * messages that nobody sent, messages that the final polls of some node lack, and offsets that nobody
 * committed. Maelstrom's is unknown wherever its analysis throws, which decides nothing here.
 */
import { completeOpenCalls, itemsOf, type Operation, type Run } from "@gossip-glomers/history";
import { analyse, type LogAnalysis } from "../kafka/analysis.ts";
import { findAnomalies } from "../kafka/anomalies.ts";
import type { CasesByType, LogCase } from "../kafka/cases.ts";
import { findInventedCommits, type InventedCommit, inventedCommitCase } from "../kafka/commits.ts";
import { findUnseenAtEnd } from "../kafka/final-polls.ts";
import { type Lag, worstRealtimeLag } from "../kafka/realtime-lag.ts";
import { kafkaResult } from "../kafka/result.ts";
import { findUnseen, type Unseen } from "../kafka/unseen.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { selectVerdict, type Validity, type Verdict } from "../verdict.ts";
import { FAILURE_ERRORS, findMaelstromFailure, type MaelstromFailure } from "./kafka-failures.ts";

export interface KafkaAnalysis {
  readonly kind: "kafka";
  readonly log: LogAnalysis;
  /** The cases of each of Jepsen's types of anomaly that was found, except `unseen`. */
  readonly anomalies: CasesByType;
  readonly unseen: Unseen | null;
  /** Whether unseen messages count against the verdict. Early versions of Maelstrom ignored them. */
  readonly isUnseenCounted: boolean;
  readonly unseenAtEnd: readonly LogCase[];
  readonly inventedCommits: readonly InventedCommit[];
  /** Whether `unseenAtEnd` and `inventedCommits` decide the verdict. They do not decide Maelstrom's. */
  readonly isByDefinition: boolean;
  readonly worstLag: Lag | null;
  /** Why Maelstrom's own analysis throws on this history, if it does. */
  readonly failure: MaelstromFailure | undefined;
}

/**
 * Judges the sends and polls of a history, and the committed offsets if the run has its messages.
 *
 * @returns the fields of `kafkaResult`, and in Maelstrom's verdict `error` if its analysis throws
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
  const unseen = findUnseen(log);
  const worstLag = worstRealtimeLag(log);
  return {
    kind: "kafka",
    log,
    anomalies: findAnomalies(log),
    unseen,
    isUnseenCounted: unseen !== null && !isFromEarlyMaelstrom(log),
    unseenAtEnd: findUnseenAtEnd(log),
    inventedCommits: findInventedCommits(log),
    isByDefinition: false,
    worstLag,
    failure: findMaelstromFailure(log, worstLag !== null),
  };
}

function judgeAsMaelstrom(analysis: KafkaAnalysis): Verdict<KafkaAnalysis> {
  const { log, anomalies, unseen, isUnseenCounted, worstLag, failure } = analysis;
  const result = kafkaResult(log, anomalies, isUnseenCounted ? unseen : null, worstLag);
  if (failure === undefined) return { valid: anomalies.size === 0 && !isUnseenCounted, result, analysis };
  return { valid: "unknown", result: { error: FAILURE_ERRORS[failure.kind], ...result }, analysis };
}

function judgeByDefinition(analysis: KafkaAnalysis): Verdict<KafkaAnalysis> {
  const { log, unseen, isUnseenCounted, unseenAtEnd, inventedCommits, worstLag, failure } = analysis;
  // Elle rejects a history without dependencies, although nothing in it is wrong.
  const anomalies = new Map([...analysis.anomalies].filter(([type]) => type !== "empty-transaction-graph"));
  const all = new Map<string, readonly LogCase[]>(anomalies);
  if (failure?.kind === "phantom") all.set("phantom", failure.cases);
  if (unseenAtEnd.length > 0) all.set("unseen-at-end", unseenAtEnd);
  if (inventedCommits.length > 0) all.set("invented-commit", inventedCommits.map(inventedCommitCase));

  let valid: Validity = all.size === 0 && !isUnseenCounted;
  const wasAnyMessagePolled = [...log.acknowledgedReads.values()].some((values) => values.size > 0);
  if (valid && !wasAnyMessagePolled) valid = "unknown";
  const result = kafkaResult(log, all, isUnseenCounted ? unseen : null, worstLag);
  return { valid, result, analysis: { ...analysis, anomalies, isByDefinition: true } };
}

/**
 * Recognizes a history of Maelstrom 0.2.2 or earlier, as far as stored runs show. Its final assigns name keys
 * by integers, although keys are strings everywhere else, so its final polls read nothing. Its checker did
 * not look for unseen messages; otherwise no node could have passed.
 */
function isFromEarlyMaelstrom({ history, orders }: LogAnalysis): boolean {
  const lastAssign = history.findLast(({ f }) => f === "assign");
  const keys = itemsOf(lastAssign?.value ?? null) ?? [];
  return keys.length > 0 && keys.every((key) => typeof key === "number" && !orders.has(key));
}
