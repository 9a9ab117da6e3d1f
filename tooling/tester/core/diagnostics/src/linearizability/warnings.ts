/**
 * Warns of replies that are wrong or suspicious, although the verdict accepts them.
 *
 *     kind                        what the node did
 *     read-of-null                it answered a read with null, which Maelstrom always believes
 *     missing-key                 it answered a read with error 20 after a write had been confirmed
 *     impossible-read             it answered a read with error 22
 *     done-yet-refused            it reported an update as failed, which its leader or a service had accepted
 *     linearizable-without-cas    its reads and writes work, but no cas ever succeeded
 *
 * findings.ts decides which of these apply to a verdict. Knossos is the checker that Maelstrom uses.
 */
import { ASK_AGAIN, formatValue, type Identity, identityOf, readErrorName } from "@gossip-glomers/checkers";
import { bodyField, isKvService, isVector, type Run, type SendEvent, senderOf } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import { nameHandler } from "../evidence/handling.ts";
import { listOperationMessageIds } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { findHistoryParams } from "../steps/history-params.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import { explainAppliedFailure, findConfirmedFailure, reportsState } from "./applied-failure.ts";
import { describeCall, listRegisterCalls, type RegisterCall } from "./operations.ts";

/**
 * Warns about null reads. Knossos treats them as having no result, so a node that always returns null passes.
 */
export function warnOfNullReads(run: Run): readonly Finding[] {
  const reads = run.history.filter(({ type, f }) => type === "ok" && f === "read");
  const nullReads = reads.filter(({ value }) => isVector(value) && value[1] === null);
  const [first] = nullReads;
  if (first === undefined) return [];
  // Give the advice only if the run has a trace. A bare history may come from a database that does not use
  // Maelstrom's error codes.
  const advice = run.events.length === 0 ? [] : [phrase("advice-answer-with-error-20")];
  const explained = buildCase({
    headline: phrase("register-null-reads", {
      count: nullReads.length,
      readCount: reads.length,
      node: nameHandler(run, first),
    }),
    advice: [phrase("null-reads-unchecked"), ...advice],
    steps: [],
    at: first.time,
    operations: [first.index],
    messages: listOperationMessageIds(run, first.index),
  });
  return buildFindings(run, "read-of-null", "warning", [explained]);
}

/**
 * Warns if a read gets error 20 (key does not exist) after a write. Keys are never deleted, so the error is
 * wrong. Knossos misses this because it ignores failed reads.
 */
export function warnOfMissingKeys(run: Run): readonly Finding[] {
  const lastUpdates = new Map<Identity, RegisterCall>();
  const cases: (() => FindingCase)[] = [];
  for (const call of listRegisterCalls(run).toSorted((a, b) => a.end.index - b.end.index)) {
    if (call.f !== "read" && call.outcome === "ok") lastUpdates.set(identityOf(call.key), call);
    const update = lastUpdates.get(identityOf(call.key));
    if (!isFailedRead(call, "key-does-not-exist") || update === undefined) continue;
    if (update.completedAt < call.invokedAt) cases.push(() => explainMissingKey(run, call, update));
  }
  return buildFindings(run, "missing-key", "warning", cases, {
    advice: phrase("advice-maelstrom-ignores-failed-reads"),
  });
}

function explainMissingKey(run: Run, read: RegisterCall, update: RegisterCall): FindingCase {
  const value = formatValue(update.newValue);
  const node = nameErrorSource(run, read);
  return buildCase({
    headline: phrase("register-key-reported-missing", {
      node,
      key: formatValue(read.key),
      value,
      isNull: false,
      ...findHistoryParams(run, read.end),
    }),
    advice: explainReadWithoutServiceCall(run, read.end)?.advice,
    steps: listWitnessSteps(run, {
      operations: [describeCall(read, { isWrong: true }), describeCall(update)],
    }),
    at: read.end.time,
    operations: [update.end.index, read.end.index],
  });
}

/** Warns about reads that got error 22 (precondition failed), which applies only to cas. */
export function warnOfReadsWithError22(run: Run): readonly Finding[] {
  const cases = listRegisterCalls(run)
    .filter((call) => isFailedRead(call, "precondition-failed"))
    .map((read) => () => explainReadWithError22(run, read));
  return buildFindings(run, "impossible-read", "warning", cases, {
    advice: phrase("advice-maelstrom-ignores-failed-reads"),
  });
}

function explainReadWithError22(run: Run, read: RegisterCall): FindingCase {
  return buildCase({
    headline: phrase("register-read-got-error-22", {
      ...findHistoryParams(run, read.end),
      node: nameErrorSource(run, read),
      key: formatValue(read.key),
    }),
    advice: phrase("advice-only-cas-has-precondition"),
    steps: listWitnessSteps(run, { operations: [describeCall(read, { isWrong: true })] }),
    at: read.end.time,
    operations: [read.end.index],
  });
}

function isFailedRead({ f, outcome, end }: RegisterCall, errorName: string): boolean {
  return f === "read" && outcome === "fail" && readErrorName(end) === errorName;
}

/**
 * Names the node that produced the read's error, normally the node that executed the read. If the error code
 * changed during forwarding, names the node that replied to the client instead.
 */
function nameErrorSource(run: Run, read: RegisterCall): string {
  const readCode = (reply: SendEvent | undefined) => Number(reply && bodyField(reply, "code"));
  const forwards = read.findHandling()?.forwards ?? [];
  const isReplaced = forwards.some(({ reply }) => reply !== null && readCode(reply) !== readCode(read.reply));
  return isReplaced && read.reply !== undefined ? senderOf(read.reply) : nameHandler(run, read.end);
}

/** Errors that a working cas may return. */
const CAS_REFUSALS: ReadonlySet<string | undefined> = new Set(["key-does-not-exist", "precondition-failed"]);

/** Notes that reads and writes work but cas never does, for users who implement cas last. */
export function warnOfMissingCas(run: Run): readonly Finding[] {
  const has = (type: string, f: string) => run.history.some((op) => op.type === type && op.f === f);
  const hasCasBeenRefused = run.history.some((op) => op.f === "cas" && CAS_REFUSALS.has(readErrorName(op)));
  const hasCasAlwaysFailed =
    has("invoke", "cas") && !has("ok", "cas") && !has("ok", ASK_AGAIN) && !hasCasBeenRefused;
  const doReadsAndWritesWork = has("ok", "read") && has("ok", "write");
  if (!hasCasAlwaysFailed || !doReadsAndWritesWork) return [];
  return buildFindings(run, "linearizable-without-cas", "warning", [
    {
      headline: phrase("reads-and-writes-linearizable"),
      because: [phrase("no-cas-succeeded"), phrase("advice-workload-without-cas")],
    },
  ]);
}

/** Warns about updates that were reported as failed but took effect, even though no client observed them. */
export function warnOfAppliedFailures(run: Run): readonly Finding[] {
  const cases: (() => FindingCase)[] = [];
  for (const call of listRegisterCalls(run)) {
    // Skip errors 20 to 22, which are the most common failures. These errors make a claim about the
    // register's state, such as "precondition failed". Only a read could disprove that claim.
    if (call.outcome !== "fail" || reportsState(call)) continue;
    const failure = findConfirmedFailure(run, call);
    if (failure !== undefined && appliesWhatItAccepts(run, failure.answered.request.dest)) {
      cases.push(() => explainAppliedFailure(run, failure));
    }
  }
  return buildFindings(run, "done-yet-refused", "warning", cases, { advice: phrase("no-client-noticed") });
}

/**
 * Whether `receiver` always applies the updates that it accepts. This holds for services, and for nodes that
 * execute forwarded requests. A consensus acceptor, however, may accept a proposal and never apply it.
 */
function appliesWhatItAccepts(run: Run, receiver: string): boolean {
  if (isKvService(receiver)) return true;
  return listRegisterCalls(run).some(
    (call) => call.request?.dest !== receiver && call.findHandling()?.node === receiver,
  );
}
