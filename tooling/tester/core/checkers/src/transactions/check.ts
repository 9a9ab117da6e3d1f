/**
 * The checkers of txn-list-append and txn-rw-register: does a history satisfy the requested consistency
 * models?
 *
 * There are two verdicts. Our verdict (decide.ts) follows the models' definitions, using the complete checks
 * in isolation/. Maelstrom's verdict (elle/) reproduces Elle, quirks included. If both are invalid, Elle's
 * result is reported, because it lists every kind of anomaly under familiar names.
 */

import { EdnList, keyword, type Run } from "@gossip-glomers/trace";
import { operationRecord } from "../datum/operation-record.ts";
import type { CheckOptions } from "../run/check-options.ts";
import { selectVerdict, type Verdict } from "../verdict.ts";
import { type Decision, decideModels, type UndecidedModel, type ViolatedModel } from "./decide.ts";
import { analyzeLikeElle, type DataType, type ElleAnalysis, emptyAnalysis } from "./elle/analysis.ts";
import { listAppend } from "./elle/list-append/workload.ts";
import { anomaliesProhibitedBy, modelsUnknownToElle, uncheckedModels } from "./elle/model/boundary.ts";
import { isElleSound, mayHitQuirk } from "./elle/quirks.ts";
import { judgeLikeMaelstrom, resultWithoutAnomalies } from "./elle/result.ts";
import { rwRegister } from "./elle/rw-register/workload.ts";
import { UncheckableHistory, type UncheckableReason } from "./elle/uncheckable.ts";
import type { Anomalies } from "./elle/witness.ts";
import { unknownModels } from "./models.ts";
import { findAlteredStep, readTransactions, type Transaction } from "./transaction.ts";
import { undecidedResult, violationResult } from "./violation-result.ts";

/** The default budget of a check. A typical history needs fewer than 50 steps per transaction. */
const BASE_BUDGET_STEPS = 100_000_000;
const BUDGET_STEPS_PER_TRANSACTION = 1_000;

export interface TransactionOptions extends Partial<CheckOptions> {
  /** The history must satisfy all of these. The default is `["strict-serializable"]`. */
  readonly consistencyModels?: readonly string[];
  /** The budget of each check, in steps of its search. The default grows with the history. */
  readonly maxSteps?: number;
}

export interface TransactionAnalysis {
  readonly kind: "transactions";
  /** The transactions, and the anomalies that Elle finds in them, prohibited or not. */
  readonly found: ElleAnalysis;
  /** The Elle anomalies on which the verdict is based. */
  readonly reported: Anomalies;
  /** The names of the anomalies that Elle prohibits under the requested models. */
  readonly prohibited: ReadonlySet<string>;
  /**
   * The requested models that Elle does not really check: it passes every history. Set only for Maelstrom's
   * verdict.
   */
  readonly uncheckedModels: readonly string[];
  /** A violation that Elle does not find. */
  readonly violated: ViolatedModel | null;
  readonly undecided: readonly UndecidedModel[];
  /** Set if no model is violated, but a reply changes or leaves out a step of its request. */
  readonly isInvalidByAlteredReply?: true;
}

export interface UncheckableAnalysis {
  readonly kind: "uncheckable";
  readonly reason: UncheckableReason;
}

export type TransactionVerdict = Verdict<TransactionAnalysis | UncheckableAnalysis>;

/** @throws {MalformedOperationError} if an operation is not a transaction of reads and appends */
export function checkListAppend(run: Run, options: TransactionOptions = {}): TransactionVerdict {
  return checkTransactions(listAppend, run, options);
}

/** @throws {MalformedOperationError} if an operation is not a transaction of reads and writes */
export function checkRwRegister(run: Run, options: TransactionOptions = {}): TransactionVerdict {
  return checkTransactions(rwRegister, run, options);
}

/** A parsed history, and the models to check it against. */
interface Task {
  readonly workload: DataType;
  readonly transactions: readonly Transaction[];
  readonly events: readonly number[];
  readonly models: readonly string[];
  readonly prohibited: ReadonlySet<string>;
}

function checkTransactions(workload: DataType, run: Run, options: TransactionOptions): TransactionVerdict {
  const { consistencyModels: models = ["strict-serializable"], maelstromCompat = false } = options;
  const unknown = unknownModels(models);
  if (unknown.length > 0) return rejectUnknownModels(unknown);
  const { calls: transactions, events } = readTransactions(run.history, workload.write);
  const task = { workload, transactions, events, models, prohibited: anomaliesProhibitedBy(models) };

  const dataType = workload.write === "append" ? "list" : "register";
  const maxSteps = options.maxSteps ?? BASE_BUDGET_STEPS + BUDGET_STEPS_PER_TRANSACTION * transactions.length;
  const decision = decideModels({ dataType, transactions }, models, {
    configurations: maxSteps,
    ...options.monitor,
  });
  if (!maelstromCompat && isValidForMaelstromToo(decision, models)) {
    return buildOwnVerdict(task, decision, emptyAnalysis(workload, transactions));
  }

  const maelstrom = computeMaelstromVerdict(task);
  const { analysis } = maelstrom;
  const found = analysis.kind === "transactions" ? analysis.found : emptyAnalysis(workload, transactions);
  let definition = prefersMaelstrom(task, decision, maelstrom)
    ? maelstrom
    : buildOwnVerdict(task, decision, found);
  // Skip the altered-reply check for a standalone history file, because its clients may not follow
  // Maelstrom's protocol.
  if (definition.valid !== false && options.origin !== "bare history") {
    definition = judgeAlteredReplies(task, found) ?? definition;
  }
  return selectVerdict({ definition, maelstrom: withUncheckedModels(maelstrom, models) }, maelstromCompat);
}

/** Whether Elle is certain to pass the history too, so that its slower analysis can be skipped. */
function isValidForMaelstromToo(decision: Decision, models: readonly string[]): boolean {
  return (
    decision.valid === true &&
    !decision.executions.some(mayHitQuirk) &&
    modelsUnknownToElle(models).length === 0
  );
}

/** Whether to use Maelstrom's verdict as our own. */
function prefersMaelstrom(task: Task, decision: Decision, { analysis }: TransactionVerdict): boolean {
  // Our checks use the steps in each request, but a reply may list different steps. The history must then
  // also be valid with the reply's steps. We rely on Elle to check that.
  const hasAlteredReply = task.transactions.some(
    ({ status, steps, requestedSteps }) => status === "ok" && steps !== requestedSteps,
  );
  if (analysis.kind === "uncheckable") return hasAlteredReply && decision.valid === true;
  if (![...analysis.reported.keys()].some((kind) => task.prohibited.has(kind))) return false;
  if (decision.valid === true && !hasAlteredReply) return false;
  if (decision.valid === false && !hasWitness(analysis)) return false;
  // Elle found an anomaly that would confirm our violation or settle an undecided check. Trust the anomaly
  // only if Elle is sound on this history.
  return isElleSound(task.transactions);
}

/** Whether there is an example to show. Elle can prove that a cycle exists without finding one. */
function hasWitness({ found, reported, prohibited }: TransactionAnalysis): boolean {
  const hasShownCase = [...reported.values()].some((cases) => cases.some(({ witness }) => witness !== null));
  return hasShownCase || found.findTwoCycles(prohibited).witnesses.length > 0;
}

function withUncheckedModels(verdict: TransactionVerdict, models: readonly string[]): TransactionVerdict {
  const { analysis } = verdict;
  if (analysis.kind === "uncheckable") return verdict;
  return { ...verdict, analysis: { ...analysis, uncheckedModels: uncheckedModels(models) } };
}

/**
 * Returns an invalid verdict if a reply changed or omitted a step of its request, and otherwise undefined.
 */
function judgeAlteredReplies(task: Task, found: ElleAnalysis): TransactionVerdict | undefined {
  const altered = task.transactions.find((transaction) => findAlteredStep(transaction) !== undefined);
  if (altered === undefined) return undefined;
  const witness = { request: operationRecord(altered.invocation), op: operationRecord(altered.completion) };
  return {
    valid: false,
    result: {
      "anomaly-types": new EdnList([keyword("changed-answer")]),
      anomalies: { "changed-answer": [witness] },
    },
    analysis: { ...createAnalysis(task, found), isInvalidByAlteredReply: true },
  };
}

function createAnalysis({ prohibited }: Task, found: ElleAnalysis): TransactionAnalysis {
  return {
    kind: "transactions",
    found,
    reported: new Map(),
    prohibited,
    uncheckedModels: [],
    violated: null,
    undecided: [],
  };
}

function buildOwnVerdict(task: Task, decision: Decision, found: ElleAnalysis): TransactionVerdict {
  const { workload } = task;
  const analysis: TransactionAnalysis = {
    ...createAnalysis(task, found),
    violated: decision.valid === false ? decision.violated : null,
    undecided: decision.valid === "unknown" ? decision.undecided : [],
  };
  switch (decision.valid) {
    case true:
      return { valid: true, result: resultWithoutAnomalies(workload), analysis };
    case false:
      return { valid: false, result: violationResult(decision.violated, workload.write), analysis };
    case "unknown":
      return {
        valid: "unknown",
        result: { ...resultWithoutAnomalies(workload), ...undecidedResult(decision.undecided) },
        analysis,
      };
  }
}

function computeMaelstromVerdict({
  workload,
  transactions,
  events,
  models,
  prohibited,
}: Task): TransactionVerdict {
  const unknown = modelsUnknownToElle(models);
  if (unknown.length > 0) return rejectUnknownModels(unknown);
  try {
    const found = analyzeLikeElle(workload, transactions, events, prohibited);
    const { valid, result, reported } = judgeLikeMaelstrom(found, prohibited);
    const analysis: TransactionAnalysis = {
      kind: "transactions",
      found,
      reported,
      prohibited,
      uncheckedModels: [],
      violated: null,
      undecided: [],
    };
    return { valid, result, analysis };
  } catch (error) {
    if (!(error instanceof UncheckableHistory)) throw error;
    return buildUncheckableVerdict(error.reason);
  }
}

function rejectUnknownModels(models: readonly string[]): TransactionVerdict {
  return buildUncheckableVerdict({ kind: "unknown-consistency-model", operations: [], models });
}

/** Builds the verdict that Maelstrom writes when its checker throws: `{:valid? :unknown, :error …}`. */
function buildUncheckableVerdict(reason: UncheckableReason): TransactionVerdict {
  return { valid: "unknown", result: { error: reason.kind }, analysis: { kind: "uncheckable", reason } };
}
