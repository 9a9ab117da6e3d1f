/**
 * Judges the final phase: once all faults are over, every node must answer.
 *
 * No safety checker detects a dead node, because errors and timeouts are consistent with any history. Weak
 * consistency models also let a node return stale data forever. Both are liveness problems, and a finite run
 * needs a deadline to detect them.
 *
 * Each client retries its request until it gets an acceptable reply. We call a request with its retries a
 * *question*, and the time limit for it the *patience*. A question that exceeds the patience is *open*, and
 * fails the node. The workload's checker separately decides whether the replies are consistent with the
 * history.
 */
import {
  type Datum,
  type DatumRecord,
  findNodes,
  keyword,
  type Nanoseconds,
  type Operation,
  pairCalls,
  type Run,
} from "@gossip-glomers/trace";
import { operationRecord } from "../datum/operation-record.ts";
import type { CompletedCall } from "../run/completed-call.ts";
import { readErrorName } from "../run/error-name.ts";
import { selectVerdict, type Verdict } from "../verdict.ts";
import { findLastingDisagreement } from "./agreement.ts";
import { isAskedAgain, isOnlySlow } from "./asking-again.ts";
import { type FailedAttempts, findRefusedType, type NodeCall, type RefusalRules } from "./refusals.ts";

/** Acknowledged data that is missing from a node's reply. */
export type Omission =
  | {
      readonly kind: "lost-commit";
      readonly key: Datum;
      /** Whether the node listed an older offset, rather than none. */
      readonly isOutdated?: boolean;
    }
  | {
      readonly kind: "unread-write";
      readonly key: Datum;
      readonly write: CompletedCall;
      /** The earlier write whose value the read returned instead. */
      readonly overwritten?: CompletedCall;
    }
  | LostWrite;

/** A register kept a value that an acknowledged write should have replaced. */
export interface LostWrite {
  readonly kind: "lost-write";
  readonly key: Datum;
  readonly write: CompletedCall;
  readonly value: Datum;
  readonly olderValue: Datum;
  /** The call in which the node of `write` had already acknowledged or returned the older value. */
  readonly earlier: CompletedCall;
}

/** Client i sends its requests to node i mod `nodeCount`. */
export interface Cluster {
  /** The number of clients, at least one for each node. */
  readonly concurrency: number;
  readonly nodeCount: number;
}

/**
 * Two nodes disagree in their final reads of a key. Each read includes the write that it observed, if any.
 */
export interface Divergence {
  readonly key: Datum;
  readonly reads: readonly [ReplicaRead, ReplicaRead];
}

export interface ReplicaRead extends CompletedCall {
  readonly value: Datum;
  readonly write: CompletedCall | undefined;
}

/** Workload-specific rules for the final phase. */
export interface FinalPhaseRules extends RefusalRules {
  /** Whether a failure still counts as an answer, such as "the key does not exist". */
  isRegularFailure?(completion: Operation): boolean;
  /** Whether a node may answer a request with an error, such as a shard that does not own the key. */
  mayRefuse?(call: CompletedCall, finalCalls: readonly CompletedCall[], concurrency: number): boolean;
  /**
   * Whether Maelstrom's test sends the same final reads. If so, the message counts and latencies include
   * them.
   */
  readonly asksMaelstromsReads?: boolean;
  /** Returns a function that checks a successful final-phase call for missing data. */
  inspectAnswers?(
    history: readonly Operation[],
    cluster: Cluster,
  ): (call: CompletedCall) => Omission | undefined;
  /** Whether the last reads of all nodes must return the same value. */
  readonly requiresAgreement?: boolean;
  findDivergences?(history: readonly Operation[]): readonly Divergence[];
}

export interface FinalPhaseOptions extends FinalPhaseRules {
  readonly patience: Nanoseconds;
  /** The number of clients, at least one for each node. */
  readonly concurrency: number;
  readonly maelstromCompat: boolean;
}

/** A request that got no acceptable reply from a node within `patience`. */
export interface OpenQuestion extends FailedAttempts {
  /** The data missing from the last attempt's reply. Undefined if that attempt got no answer. */
  readonly omission?: Omission | undefined;
}

export interface FinalPhaseAnalysis {
  readonly kind: "final-phase";
  /** At most one for each node. */
  readonly open: readonly OpenQuestion[];
  /** Whether every node refused the same request type. If so, `open` lists all nodes. */
  readonly isRefusedByAll: boolean;
  /** Requests that followers refused. Empty unless the workload sets `allowsSingleLeader`. */
  readonly refusedByFollowers: readonly OpenQuestion[];
  /** The last reads of two nodes, if they still differed after `patience`. */
  readonly disagreement: readonly [NodeCall, NodeCall] | null;
  readonly divergences: readonly Divergence[];
  /** Whether our rules decide the verdict, rather than Maelstrom's. Maelstrom's verdict ignores `open`. */
  readonly isByDefinition: boolean;
}

export function checkFinalPhase(run: Run, options: FinalPhaseOptions): Verdict<FinalPhaseAnalysis> {
  const calls = listFinalCalls(run.history);
  const nodeCalls = addNodes(run, calls);
  const nodes = findNodes(run.messages.values());
  const cluster = { concurrency: options.concurrency, nodeCount: nodes.length };
  const { questions, successesByNode } = examineNodes(run, calls, nodeCalls, cluster, options);

  // A node that refuses may be a follower, but only if another node might be the single leader.
  const mayHaveLeader =
    options.allowsSingleLeader === true &&
    questions.length < nodes.length &&
    !doNodesServeAtOnce(successesByNode);
  const refusedByFollowers = mayHaveLeader ? questions.filter(({ last }) => isRefusal(last.completion)) : [];
  const unanswered = questions.filter((question) => !refusedByFollowers.includes(question));
  const refusals = unanswered.length === 0 ? findRefusedType(nodeCalls, nodes, options) : [];
  const open = [...unanswered, ...refusals];
  const disagreement =
    options.requiresAgreement === true ? findLastingDisagreement(nodeCalls, options.patience) : null;
  const analysis: FinalPhaseAnalysis = {
    kind: "final-phase",
    open,
    isRefusedByAll: refusals.length > 0 && refusals.length === nodes.length,
    refusedByFollowers,
    disagreement,
    divergences: options.findDivergences?.(run.history) ?? [],
    isByDefinition: !options.maelstromCompat,
  };
  const errors = listErrorRecords(analysis);
  const result = errors.length === 0 ? {} : { errors };
  const definition = { valid: errors.length === 0, result, analysis };
  return selectVerdict({ definition, maelstrom: { valid: true, result, analysis } }, options.maelstromCompat);
}

interface NodeOutcomes {
  /** The first open question of each node that has one. */
  readonly questions: readonly OpenQuestion[];
  /** The successful calls of each node that has no open question. */
  readonly successesByNode: readonly (readonly CompletedCall[])[];
}

function examineNodes(
  run: Run,
  calls: readonly CompletedCall[],
  nodeCalls: readonly NodeCall[],
  cluster: Cluster,
  options: FinalPhaseOptions,
): NodeOutcomes {
  const { concurrency, patience } = options;
  const findOmission = options.inspectAnswers?.(run.history, cluster);
  const isAccepted = (call: CompletedCall): boolean =>
    isAnswered(call.completion, options) || isExemptRefusal(call, calls, options);
  const questions: OpenQuestion[] = [];
  const successesByNode: CompletedCall[][] = [];
  for (const [node, callsOfNode] of Map.groupBy(nodeCalls, (call) => call.node)) {
    const callsByClient = Map.groupBy(callsOfNode, ({ invocation }) => findClient(invocation, concurrency));
    const question = [...callsByClient.values()]
      .map((callsOfClient) => findOpenQuestion(node, callsOfClient, patience, isAccepted, findOmission))
      .find((open) => open !== undefined && !isExemptAsSlow(run, open, patience));
    if (question !== undefined) questions.push(question);
    else successesByNode.push(callsOfNode.filter(({ completion }) => completion.type === "ok"));
  }
  return { questions, successesByNode };
}

/** Returns the completed calls that are marked as final, in the order of their invocations. */
export function listFinalCalls(history: readonly Operation[]): readonly CompletedCall[] {
  const calls: CompletedCall[] = [];
  for (const { invocation, completion } of pairCalls(history.filter(({ final }) => final === true))) {
    if (completion !== null) calls.push({ invocation, completion });
  }
  return calls;
}

function addNodes(run: Run, calls: readonly CompletedCall[]): readonly NodeCall[] {
  const nodeCalls: NodeCall[] = [];
  for (const call of calls) {
    const node = run.operationEvents.get(call.completion.index)?.node;
    if (node !== undefined) nodeCalls.push({ ...call, node });
  }
  return nodeCalls;
}

/**
 * Maps a process id to its client's number. A client's process id grows by `concurrency` whenever its process
 * is retired.
 */
export function findClient({ process }: Operation, concurrency: number): number {
  return Number(process) % concurrency;
}

/** Whether the node replied acceptably. For an `ask-again` retry, any reply counts, even an error. */
export function isAnswered(completion: Operation, rules: FinalPhaseRules): boolean {
  if (isAskedAgain(completion)) return readErrorName(completion) !== "net-timeout";
  return completion.type === "ok" || rules.isRegularFailure?.(completion) === true;
}

export function isExemptRefusal(
  call: CompletedCall,
  finalCalls: readonly CompletedCall[],
  { mayRefuse, concurrency }: Pick<FinalPhaseOptions, "mayRefuse" | "concurrency">,
): boolean {
  return isRefusal(call.completion) && mayRefuse?.(call, finalCalls, concurrency) === true;
}

/** @param calls - the calls of a single client, because each client needs its own answer */
function findOpenQuestion(
  node: string,
  calls: readonly CompletedCall[],
  patience: Nanoseconds,
  isAccepted: (call: CompletedCall) => boolean,
  findOmission: ((call: CompletedCall) => Omission | undefined) | undefined,
): OpenQuestion | undefined {
  let attempts: CompletedCall[] = [];
  for (const call of calls) {
    const { completion } = call;
    // Skip an attempt that was interrupted by stopping the run, which is not the node's fault.
    if (readErrorName(completion) === "interrupted") continue;
    const omission = completion.type === "ok" ? findOmission?.(call) : undefined;
    if (isAccepted(call) && omission === undefined) {
      attempts = [];
      continue;
    }
    attempts.push(call);
    const [first = call] = attempts;
    if (completion.time - first.invocation.time < patience) continue;
    return { node, first, last: call, attemptCount: attempts.length, omission };
  }
  return undefined;
}

function isExemptAsSlow(run: Run, { first }: OpenQuestion, patience: Nanoseconds): boolean {
  return isAskedAgain(first.invocation) && isOnlySlow(run, first.invocation, patience);
}

/** Whether the node replied with an error, as opposed to a malformed reply or none. */
function isRefusal(completion: Operation): boolean {
  if (completion.type === "ok" || completion.exception !== undefined) return false;
  return readErrorName(completion) !== "net-timeout";
}

/** Whether successful calls on two nodes overlap in time, which shows that followers serve clients too. */
function doNodesServeAtOnce(callsByNode: readonly (readonly CompletedCall[])[]): boolean {
  const spans = callsByNode.flatMap((calls, node) =>
    calls.map(({ invocation, completion }) => ({ node, start: invocation.index, end: completion.index })),
  );
  spans.sort((a, b) => a.start - b.start);
  return spans.some(({ node, end }, position) => {
    const next = spans[position + 1];
    return next !== undefined && next.node !== node && next.start < end;
  });
}

function listErrorRecords({ open, disagreement }: FinalPhaseAnalysis): readonly DatumRecord[] {
  const errors = open.map(toRecord);
  if (disagreement === null) return errors;
  const ops = disagreement.map(({ completion }) => operationRecord(completion));
  return [...errors, { type: keyword("disagreement"), ops }];
}

function toRecord({ node, last, omission }: OpenQuestion): DatumRecord {
  const type = keyword(omission?.kind ?? "no-final-answer");
  return { type, node, key: omission?.key, op: operationRecord(last.completion) };
}
