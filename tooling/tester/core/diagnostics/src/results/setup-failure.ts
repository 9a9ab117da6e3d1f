/**
 * Explains why a node prevented a test from starting, in our runs and in Maelstrom's. "n0 did not reply to
 * init" is too vague: the node may be waiting for a peer, have thrown an exception, or have left its reply in
 * a buffer.
 *
 * Invalid output and unmatched replies have their own findings.
 */
import {
  findUnmatchedReplies,
  isClient,
  MessageIndex,
  type NodeFault,
  type Run,
  type SetupFailure,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { describeExitCause } from "../crashes/crash.ts";
import { adviseOnExit, adviseOnLaunch } from "../crashes/launch-advice.ts";
import type { Finding } from "../finding/finding.ts";
import { listEntries, listUserExceptions } from "../logs/entries.ts";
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

/** How many trailing lines to search. A program that failed to launch logs little else. */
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

/** Explains a setup request that timed out because the network rejected the node's reply. */
export function explainInvalidSetupReply(run: Run, failure: SetupFailure): Finding | undefined {
  if (failure.problem !== "timeout") return undefined;
  const event = run.nodeFaults.find(
    ({ node, fault }) => node === failure.node && isInvalidReplyTo(failure.type, fault),
  );
  if (event === undefined) return undefined;
  return buildFindings(run, "malformed-message", "error", [buildCase(explainFault(run, event))]).at(0);
}

/**
 * Whether a rejected output line was an attempt to reply to a request of this type. Returns false for a log
 * line that merely mentions the reply.
 */
export function isInvalidReplyTo(type: string, fault: NodeFault): boolean {
  const isRejected = ["not-json", "malformed-message", "unknown-address"].includes(fault.fault);
  if (!isRejected || !("line" in fault)) return false;
  return fault.line.trimStart().startsWith("{") && REPLY_TYPE.exec(fault.line)?.[1] === type;
}

function explainEarlyExit(run: Run, node: string): SetupExplanation {
  const launchError = findLaunchError(run, node);
  const facts = launchError === null ? describeExitCause(run, node) : [launchError];
  const exit = run.nodeFaults.find((event) => event.node === node && event.fault.fault === "exited")?.fault;
  const needsAdvice = facts.length === 0 && exit?.fault === "exited";
  return {
    facts: [...facts, ...describeMissedSetup(run, node)],
    advice: needsAdvice ? adviseOnExit(exit.code, exit.stderr) : [],
  };
}

/**
 * Names the setup request that was sent only after the node's exit, such as `topology`. Skips `init`, because
 * the failure already says that the node exited before replying to it.
 */
function describeMissedSetup(run: Run, node: string): readonly Phrase[] {
  const exitIndex = run.events.findIndex(
    (event) => event.kind === "fault" && event.node === node && event.fault.fault === "exited",
  );
  // Once operations have begun, a client's request need not be part of the setup.
  if (exitIndex < 0 || run.history.length > 0) return [];
  const request = run.events
    .slice(exitIndex)
    .filter((event) => event.kind === "send")
    .find(({ src, dest }) => isClient(src) && dest === node);
  if (request === undefined || typeOf(request) === "init") return [];
  return [phrase("exited-before-setup-message", { node, type: typeOf(request) })];
}

function explainTimeout(run: Run, failure: FailedRequest): SetupExplanation {
  const { node, type, msgId } = failure;
  if (hasRepliedLate(run, failure)) return { facts: [phrase("replied-after-timeout")], advice: [] };
  const blockingCall = type === "init" ? findCallBlockingInit(run, node) : null;
  const error = findLaunchError(run, node) ?? findUserError(run, node);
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

/**
 * Finds a logged exception from user code. The node may still be running, because an exception in a thread
 * does not end the process.
 */
function findUserError(run: Run, node: string): Phrase | null {
  const entry = listEntries(run, node).find((each) => listUserExceptions([each]).length > 0);
  return (entry && findCountedError(run, entry)?.sentence) ?? null;
}

/**
 * Whether the node replied after the timeout. A reply sent just as the client disconnects appears in the
 * journal. Any later reply appears as a `late-reply` fault.
 */
function hasRepliedLate(run: Run, { node, type }: FailedRequest): boolean {
  if (findUnmatchedReplies(run).length > 0) return false;
  const messageIndex = MessageIndex.of(run);
  const request = messageIndex
    .deliveriesTo(node)
    .findLast(({ message }) => typeOf(message) === type)?.message;
  if (request === undefined) return false;
  const hasFault = run.nodeFaults.some(
    (event) =>
      event.node === node && event.fault.fault === "late-reply" && event.fault.client === request.src,
  );
  return hasFault || messageIndex.replyTo(request) !== undefined;
}

function hasPrinted(run: Run, node: string): boolean {
  return run.nodeFaults.some((event) => event.node === node) || MessageIndex.of(run).sentBy(node).length > 0;
}
