/** Lists the anomalies of a judged run, from the checkers' analyses and the trace. */

import {
  type ClientRequest,
  findLastExchange,
  type NodeFault,
  type NodeFaultEvent,
  type Run,
  typeOf,
} from "@gossip-glomers/trace";
import { findMalformedRequests } from "@gossip-glomers/trace/service-requests";
import type { FinalPhaseAnalysis, Omission } from "../final-phase/final-phase.ts";
import { findUnrequestedReplyType } from "../node-faults/late-reply.ts";
import { findMissingReplies, mayLackReply } from "../node-faults/missing-replies.ts";
import { isTimeout } from "../node-faults/timeout.ts";
import { findWorkingType, hasAnsweredOnlyInit, isUnansweredType } from "../node-faults/unanswered-types.ts";
import type { RunVerdict } from "../results/judge.ts";
import type { PartVerdict } from "../results/part-verdict.ts";
import { hasFlood } from "../storm/storm.ts";
import { ANOMALY_KINDS, type Anomaly, type AnomalyKind } from "./anomaly.ts";
import type { AnomalyCheck, CommonCheck } from "./checks.ts";
import { classifyWorkload } from "./classify-workload.ts";

const CHECKS_BY_FAULT: { readonly [fault in NodeFault["fault"]]?: CommonCheck } = {
  deadlock: "deadlock",
  exited: "exit",
  "broken-invariant": "assertion",
  "data-race": "data-race",
  "not-json": "bad-output",
  "malformed-message": "bad-output",
  "unknown-address": "bad-output",
  "unterminated-reply": "bad-output",
  "late-reply": "late-reply",
};

const CHECKS_BY_OMISSION: { readonly [kind in Omission["kind"]]: AnomalyCheck } = {
  "lost-commit": "wrong-commit",
  "unread-write": "unread-write",
  "lost-write": "unread-write",
};

/**
 * These kinds always indicate a bug. If the run has failed for another reason, we no longer tolerate them.
 */
const CERTAIN_MISTAKES: readonly AnomalyKind[] = ["deadlock", "exit", "bad-output", "unanswered-type"];

/**
 * Returns the reasons for the verdict in the order of `ANOMALY_KINDS`, followed by the tolerated anomalies.
 *
 * @param isCutShort - whether the run was stopped before its end
 */
export function listAnomalies(run: Run, verdict: RunVerdict, isCutShort = false): readonly Anomaly[] {
  const parts = [verdict.nodeFaults, ...verdict.parts.values()];
  const anomalies = [
    ...parts.flatMap((part) => classifyPart(run, part, isCutShort)),
    ...classifyMissingReplies(run, verdict),
    ...findMalformedRequests(run).map(
      ({ request }): Anomaly => ({ ...toAnomaly("bad-output"), isTolerated: true, at: request.at }),
    ),
  ];
  const hasFailed = anomalies.some(({ isTolerated }) => !isTolerated);
  const stopTolerating = (anomaly: Anomaly): Anomaly =>
    CERTAIN_MISTAKES.includes(anomaly.kind) ? { ...anomaly, isTolerated: false } : anomaly;
  const adjusted = hasFailed ? anomalies.map(stopTolerating) : anomalies;
  return adjusted.sort((a, b) => rank(a) - rank(b));
}

function toAnomaly(check: CommonCheck | "low-availability"): Anomaly {
  return { kind: check === "assertion" ? "wrong-answer" : check, check };
}

function rank({ kind, isTolerated }: Anomaly): number {
  return ANOMALY_KINDS.indexOf(kind) + (isTolerated ? ANOMALY_KINDS.length : 0);
}

function classifyPart(run: Run, { valid, analysis }: PartVerdict, isCutShort: boolean): readonly Anomaly[] {
  if (analysis === null) return [];
  if (analysis.kind === "node-faults")
    return analysis.faults.flatMap((event) => classifyFault(run, event, !analysis.errors.has(event)));
  if (analysis.kind === "exceptions") {
    const hasTimeout = analysis.operations.some((op) => isTimeout(run, op));
    return hasTimeout ? [{ ...toAnomaly("unanswered-request"), isTolerated: true }] : [];
  }
  if (valid === true) return [];
  switch (analysis.kind) {
    case "stats":
      return [{ ...toAnomaly("never-ok"), isTolerated: valid !== false }];
    case "availability":
      return [toAnomaly("low-availability")];
    case "mistakes":
      return [...analysis.mistakes].map(([mistake, at]): Anomaly => {
        if (mistake === "logged-data-race") return { kind: "wrong-answer", check: "data-race", at };
        return { ...toAnomaly(mistake === "failed-assertion" ? "assertion" : "bad-output"), at };
      });
    case "final-phase":
      return classifyFinalPhase(analysis);
    case "malformed-operation":
      return [{ kind: "wrong-answer", check: "bad-output", at: analysis.error.operation.time }];
    case "model-error":
      return [{ kind: "undecided", check: null }];
    default:
      return classifyWorkload(analysis, valid, isCutShort);
  }
}

function classifyFinalPhase({ open, disagreement }: FinalPhaseAnalysis): readonly Anomaly[] {
  const anomalies = open.map(({ node, last, omission }): Anomaly => {
    if (omission !== undefined) return { kind: "missing-update", check: CHECKS_BY_OMISSION[omission.kind] };
    return { ...toAnomaly("no-final-answer"), node, at: last.completion.time };
  });
  if (disagreement !== null) anomalies.push({ kind: "missing-update", check: "wrong-total" });
  return anomalies;
}

function classifyFault(run: Run, event: NodeFaultEvent, isTolerated: boolean): readonly Anomaly[] {
  const { node, at, fault } = event;
  // A reply to a client that never asked is misaddressed rather than late.
  const check = findUnrequestedReplyType(run, event) === null ? CHECKS_BY_FAULT[fault.fault] : "bad-output";
  return check === undefined ? [] : [{ ...toAnomaly(check), isTolerated, node, at }];
}

function classifyMissingReplies(run: Run, verdict: RunVerdict): readonly Anomaly[] {
  if (!run.history.some((op) => mayLackReply(run, op))) return [];
  const { analysis } = verdict.nodeFaults;
  const lateness = analysis?.kind === "node-faults" ? analysis.lateness : 0;
  const { silences, skipped } = findMissingReplies(run, lateness, listWaitingRequests(run, verdict));
  const failingRequests = listFailingRequests(run, verdict);

  /**
   * Returns one anomaly for a group of unanswered requests, and a second if their handler seems to be
   * missing.
   */
  function classify(check: CommonCheck, requests: readonly ClientRequest[]): readonly Anomaly[] {
    const [first] = requests;
    if (first === undefined) return [];
    const { node, at } = first;
    const isTolerated = !requests.some(({ request }) => failingRequests.has(request.id));
    const anomaly = { ...toAnomaly(check), isTolerated, node, at };
    return lacksHandler(run, first) ? [anomaly, { ...anomaly, ...toAnomaly("unanswered-type") }] : [anomaly];
  }
  // A node in a storm may still be working through its backlog, so it has not stopped replying.
  const silenceKind = silences.length > 0 && hasFlood(run) ? "unanswered-request" : "silence";
  const inTimeOrder = silences.toSorted((a, b) => a.first.at - b.first.at);
  return [
    ...inTimeOrder.flatMap(({ requests }) => classify(silenceKind, requests)),
    ...skipped.flatMap((request) => classify("unanswered-request", [request])),
  ];
}

/**
 * Returns the ids of requests that may legitimately block according to the workload's model. An example is a
 * request for a held lock.
 */
export function listWaitingRequests(run: Run, verdict: RunVerdict): ReadonlySet<number> {
  const analysis = verdict.parts.get("workload")?.analysis;
  const keys = analysis?.kind === "specification" ? analysis.keys : [];
  const invocations = keys.flatMap(({ listWaiting }) => listWaiting?.() ?? []);
  return new Set(invocations.flatMap(({ index }) => run.operationEvents.get(index)?.request ?? []));
}

/**
 * A run is invalid if a request type never succeeds. Returns the id of the first request of each such type. A
 * missing reply to one of these requests is a reason for the verdict. Any other missing reply is tolerated.
 */
function listFailingRequests(run: Run, { parts }: RunVerdict): ReadonlySet<number> {
  const { valid, analysis } = parts.get("stats") ?? {};
  if (valid !== false || analysis?.kind !== "stats") return new Set();
  const failures = [...analysis.neverOk.values()].flatMap(({ first }) => first ?? []);
  return new Set(failures.flatMap((op) => findLastExchange(run, op).request?.id ?? []));
}

function lacksHandler(run: Run, { node, request }: ClientRequest): boolean {
  const type = typeOf(request);
  if (!isUnansweredType(run, type)) return false;
  return findWorkingType(run, type) !== undefined || hasAnsweredOnlyInit(run, node);
}
