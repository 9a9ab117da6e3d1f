/**
 * Explains why a node has kept a test from starting, in our runs and in Maelstrom's. "n0 did not reply to init" is
 * true of a node that waits for a peer, of one whose handler threw, and of one whose reply is still in a buffer.
 *
 * Output that is no message, and a reply that no client could match, have findings of their own.
 */
import {
  findUnmatchedReplies,
  Journal,
  type NodeFault,
  type Run,
  type SetupFailure,
  typeOf,
} from "@gossip-glomers/history";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { describeExitCause } from "../crashes/crash.ts";
import { adviseOnLaunch } from "../crashes/launch-advice.ts";
import type { Finding } from "../finding/finding.ts";
import { listEntries, listOwnExceptions } from "../logs/entries.ts";
import { findCountedError } from "../logs/logged-errors.ts";
import { omitBacktraces } from "../logs/stack-trace.ts";
import { readStderr } from "../logs/stderr.ts";
import { explainFault } from "../node-faults/explain-fault.ts";
import { findCallBlockingInit } from "../replies/failed-operation.ts";
import { hasUncaughtError } from "../triage/uncaught-error.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

interface SetupExplanation {
  readonly facts: readonly Phrase[];
  readonly advice: readonly Phrase[];
}

type FailedRequest = Exclude<SetupFailure, { readonly problem: "exit" }>;

/** A program whose own code never ran has logged little else. */
const LAUNCH_ERROR_LINES = 32;

/** Also matches output that is not JSON, such as Python's `'type': 'init_ok'`. */
const REPLY_TYPE = /\btype\W+(\w+)_ok\b/;

export function explainSetupFailure(run: Run, failure: SetupFailure): SetupExplanation {
  switch (failure.problem) {
    case "exit":
      return explainEarlyExit(run, failure.node);
    case "timeout":
      return explainTimeout(run, failure);
    case "malformed-reply":
      return { facts: [], advice: [phrase("advice-reply-has-schema-fields")] };
    case "wrong-type": {
      const needsAdvice = failure.hasUnfinishedLine !== true && failure.usesLibrary !== true;
      return {
        facts: [],
        advice: needsAdvice ? [phrase("advice-setup-reply-type", { type: failure.type })] : [],
      };
    }
  }
}

/** Explains the line with which a node replied to a setup request, if the network rejected that line. */
export function explainInvalidSetupReply(run: Run, failure: SetupFailure): Finding | undefined {
  if (failure.problem !== "timeout") return undefined;
  const event = run.nodeFaults.find(
    ({ node, fault }) => node === failure.node && isInvalidReplyTo(failure.type, fault),
  );
  if (event === undefined) return undefined;
  return buildFindings(run, "malformed-message", "error", [buildCase(explainFault(run, event))]).at(0);
}

/** Whether a rejected line was meant as the reply to a request of this type. A log line that mentions the reply is not. */
export function isInvalidReplyTo(type: string, fault: NodeFault): boolean {
  const isRejected = ["not-json", "malformed-message", "unknown-address"].includes(fault.fault);
  if (!isRejected || !("line" in fault)) return false;
  return fault.line.trimStart().startsWith("{") && REPLY_TYPE.exec(fault.line)?.[1] === type;
}

function explainEarlyExit(run: Run, node: string): SetupExplanation {
  const launchError = findLaunchError(run, node);
  const facts = launchError === null ? describeExitCause(run, node) : [launchError];
  return { facts, advice: facts.length > 0 ? [] : [phrase("advice-run-until-killed")] };
}

function explainTimeout(run: Run, failure: FailedRequest): SetupExplanation {
  const { node, type, msgId } = failure;
  if (hasRepliedLate(run, failure)) return { facts: [phrase("replied-after-timeout")], advice: [] };
  const blockingCall = type === "init" ? findCallBlockingInit(run, node) : null;
  const error = findLaunchError(run, node) ?? findOwnError(run, node);
  const facts = [blockingCall, error].filter((fact) => fact !== null);
  // Advice on the reply's format would distract from a known cause.
  const isExplained = error !== null || failure.hasUnfinishedLine === true || hasUncaughtError(run, node);
  if (isExplained || failure.usesLibrary === true) return { facts, advice: [] };
  if (type === "init" && !hasPrinted(run, node)) facts.push(phrase("no-line-on-stdout"));
  return { facts, advice: [phrase("advice-reply-to-setup", { type, msgId })] };
}

function findLaunchError(run: Run, node: string): Phrase | null {
  const lines = omitBacktraces(readStderr(run, node).map(({ line }) => line));
  return adviseOnLaunch(lines.slice(-LAUNCH_ERROR_LINES));
}

/** An exception in one of its threads leaves a node running. */
function findOwnError(run: Run, node: string): Phrase | null {
  const entry = listEntries(run, node).find((each) => listOwnExceptions([each]).length > 0);
  return (entry && findCountedError(run, entry)?.sentence) ?? null;
}

/** A reply that comes as its client leaves still enters the network. Any later one is a fault. */
function hasRepliedLate(run: Run, { node, type }: FailedRequest): boolean {
  if (findUnmatchedReplies(run).length > 0) return false;
  const journal = Journal.of(run);
  const request = journal.deliveriesTo(node).findLast(({ message }) => typeOf(message) === type)?.message;
  if (request === undefined) return false;
  const hasFault = run.nodeFaults.some(
    (event) =>
      event.node === node && event.fault.fault === "late-reply" && event.fault.client === request.src,
  );
  return hasFault || journal.replyTo(request) !== undefined;
}

function hasPrinted(run: Run, node: string): boolean {
  return run.nodeFaults.some((event) => event.node === node) || Journal.of(run).sentBy(node).length > 0;
}
