/**
 * Explains why the real Maelstrom crashed, from its log, the nodes' logs and the journal.
 *
 * Maelstrom's exception is seldom the cause. It says "node did not respond" of a reply without `in_reply_to`, of a
 * line of text on stdout, and of a buffer that was not flushed. The nodes' logs have no times, and an exit is
 * noticed only at the end, so nothing here claims when either happened.
 */

import { checkNodeFaults } from "@gossip-glomers/checkers";
import {
  bodyField,
  isClient,
  Journal,
  printExactJson,
  type Run,
  type SendEvent,
  type SourceLocation,
  type StoredRun,
  type TestCrash,
  typeOf,
} from "@gossip-glomers/history";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { abbreviateError, explainExit } from "../crashes/crash.ts";
import { parseMaelstromViolation } from "../exceptions/maelstrom-text.ts";
import type { Finding } from "../finding/finding.ts";
import { findLoggedError } from "../logs/stack-trace.ts";
import { explainUnmatchedReplies } from "../replies/explain-unmatched-replies.ts";
import { findCallBlockingInit } from "../replies/failed-operation.ts";
import { explainVerdict } from "../results/explain.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { explainServiceRequests } from "../triage/service-request.ts";
import { triage } from "../triage/triage.ts";
import { firstWords, removeColours, truncateLine } from "../wording/excerpts.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import { adviseOnException, adviseOnLaunch, adviseOnStartError } from "./launch-advice.ts";

export interface CrashEvidence extends Pick<StoredRun, "nodeLogs"> {
  readonly run: Run;
}

type Crash<Kind extends TestCrash["kind"]> = Extract<TestCrash, { readonly kind: Kind }>;
type Explanation = Omit<CaseDraft, "headline">;

/** Maelstrom quotes as many lines of a crashed node. An error before those was probably survived. */
const STDERR_TAIL_LINES = 32;
/** A report shows eight quotes, of which one may be from stdout. */
const MAX_QUOTED_LINES = 7;
const MAX_REASON_WORDS = 20;

/** Go and OCaml follow these with stacks that can push them out of any tail. */
const FATAL_LINE = /^(panic|[Ff]atal error): /;

export function describeMaelstromCrash(crash: TestCrash): HeadlinePhrase {
  switch (crash.kind) {
    case "node-exited":
      return phrase("maelstrom-crashed-on-exit", { node: crash.node, status: String(crash.status) });
    case "init-failed":
      return phrase("maelstrom-crashed-on-init", { node: crash.node });
    case "not-started":
      return phrase("maelstrom-could-not-start", { program: crash.program });
    case "other":
      return phrase("maelstrom-crashed");
  }
}

/** @param isCauseKnown - whether `findSetupMistakes` has found what kept a node's reply from its client */
export function explainMaelstromCrash(
  crash: TestCrash,
  evidence: CrashEvidence,
  isCauseKnown = false,
): readonly Finding[] {
  const draft = { ...explainByKind(crash, evidence, isCauseKnown), headline: describeMaelstromCrash(crash) };
  const node = "node" in crash ? crash.node : (draft.node ?? null);
  return buildFindings(evidence.run, "maelstrom-crashed", "error", [buildCase({ ...draft, node })]);
}

/** Finds the output that Maelstrom could not use, in a run that has no operations to judge. */
export function findSetupMistakes(run: Run): readonly Finding[] {
  // The crash of a run says that a reply was late, and after how long.
  const faults = explainVerdict(run, checkNodeFaults(run, { maelstromCompat: false })).filter(
    ({ kind }) => kind !== "late-reply",
  );
  const mistakes = [...faults, ...explainServiceRequests(run), ...explainUnmatchedReplies(run)];
  return triage(run, mistakes).map((finding) => ({ ...finding, severity: "error" }));
}

function explainByKind(crash: TestCrash, evidence: CrashEvidence, isCauseKnown: boolean): Explanation {
  if (isCauseKnown && isTimeout(crash)) return { steps: [] };
  switch (crash.kind) {
    case "node-exited":
      return explainNodeExit(crash, evidence);
    case "init-failed":
      return explainSilence(crash.node, "init", evidence);
    case "not-started":
      return {
        facts: [phrase("test-crash-reason", { text: crash.reason })],
        advice: adviseOnStartError(crash.reason),
        steps: [],
      };
    case "other":
      return explainFailedSetup(crash, evidence) ?? explainException(crash);
  }
}

function isTimeout(crash: TestCrash): boolean {
  return (
    crash.kind === "init-failed" || (crash.kind === "other" && crash.reason.includes("Client read timeout"))
  );
}

function explainNodeExit(crash: Crash<"node-exited">, { run, nodeLogs }: CrashEvidence): Explanation {
  const { node, status, stdout } = crash;
  const logged = readLastWords(nodeLogs.get(node) ?? []);
  const stderr = logged.length > 0 ? logged : crash.stderr.map(truncateLine);
  const exit = {
    fault: "exited",
    code: status,
    signal: null,
    stdout: stdout.map(truncateLine),
    stderr,
  } as const;
  const explained = explainExit(run, node, exit, run.events.at(-1)?.at ?? 0);
  const launchAdvice = adviseOnLaunch(stderr);
  // The headline has the status, and the quotes have the last lines.
  const isErrorKnown =
    explained.headline.id === "crashed" || explained.headline.id === "exited-without-handler";
  const frame = explained.facts?.filter(({ id }) => id === "raised-at") ?? [];
  const request = findFirstIgnoredRequest(run, node);
  const lastSent = Journal.of(run).sentBy(node).at(-1);
  const messages = [request, lastSent].filter((message) => message !== undefined);
  const stdoutLines = exit.stdout
    .slice(-MAX_QUOTED_LINES)
    .map((line) => phrase("detail-output", { stream: "stdout", line }));
  const error = isErrorKnown ? [explained.headline, ...frame] : [];
  const facts = launchAdvice === null ? error : [launchAdvice];
  if (request !== undefined)
    facts.push(phrase("exited-before-reply", { type: typeOf(request), client: request.src }));
  return {
    facts,
    advice: status === 0 && !isErrorKnown ? phrase("advice-run-until-killed") : explained.advice,
    lines: explained.lines,
    steps: listWitnessSteps(run, { messages }),
    // Some programs print their error to stdout.
    quotes: isErrorKnown ? (explained.quotes ?? []) : [...stdoutLines.slice(-1), ...quoteStderr(stderr)],
    details: [...stdoutLines, ...quoteStderr(stderr)],
  };
}

function readLastWords(log: readonly string[]): readonly string[] {
  const tailStart = Math.max(log.length - STDERR_TAIL_LINES, 0);
  const fatalIndex = log.findLastIndex((line) => FATAL_LINE.test(line));
  const start = fatalIndex < 0 ? tailStart : Math.min(fatalIndex, tailStart);
  return log.slice(start).map((line) => truncateLine(removeColours(line)));
}

function quoteStderr(lines: readonly string[]): readonly Phrase[] {
  const written = lines.filter((line) => line.trim() !== "");
  const fatalIndex = written.findLastIndex((line) => FATAL_LINE.test(line));
  const shown = written.slice(fatalIndex < 0 ? -MAX_QUOTED_LINES : fatalIndex).slice(0, MAX_QUOTED_LINES);
  return shown.map((line) => phrase("detail-output", { stream: "stderr", line }));
}

/** Finds the first request of a client after the last one that the node answered. Later ones went to a dead process. */
function findFirstIgnoredRequest(run: Run, node: string): SendEvent | undefined {
  const journal = Journal.of(run);
  const requests = [...run.messages.values()].filter(({ src, dest }) => isClient(src) && dest === node);
  return requests[requests.findLastIndex((request) => journal.replyTo(request) !== undefined) + 1];
}

/** Explains a request of the setup that got no reply, from a node that was still running. */
function explainSilence(node: string, type: string, { run, nodeLogs }: CrashEvidence): Explanation {
  const journal = Journal.of(run);
  const request = findFirstIgnoredRequest(run, node);
  const steps = listWitnessSteps(run, { messages: request === undefined ? [] : [request] });
  // A reply that comes as its client leaves is in the journal, and any later one only in the log.
  const isInJournal = journal.sentBy(node).some((sent) => typeOf(sent) === `${type}_ok`);
  const isInLog = run.nodeFaults.some((event) => event.node === node && event.fault.fault === "late-reply");
  if (isInJournal || isInLog)
    return {
      facts: [phrase("replied-after-timeout")],
      advice: phrase("advice-reply-at-once", { type }),
      steps,
    };
  const logged = describeLastError(node, nodeLogs);
  if (logged !== null) return { ...logged, steps };
  const blockingCall = type === "init" ? findCallBlockingInit(run, node) : null;
  if (blockingCall !== null)
    return { facts: [blockingCall], advice: phrase("advice-reply-at-once", { type }), steps };
  const isSilent = request !== undefined && journal.sentBy(node).length === 0;
  if (isSilent)
    return { facts: [phrase("no-line-on-stdout", { node })], advice: phrase("advice-flush-lines"), steps };
  return { advice: phrase("advice-reply-to-request", { type }), steps };
}

interface LastError {
  readonly facts: readonly Phrase[];
  readonly lines: readonly SourceLocation[];
  readonly quotes: readonly Phrase[];
}

/** Describes an exception in a node's own code at the end of its log. It need not have ended the node. */
export function describeLastError(node: string, nodeLogs: StoredRun["nodeLogs"]): LastError | null {
  const error = findLoggedError(readLastWords(nodeLogs.get(node) ?? []));
  // Python and Ruby report Ctrl-C as an exception.
  if (!error?.frame || /\b(Keyboard)?Interrupt\b/.test(error.message)) return null;
  const { frame, excerpt } = error;
  const logged = phrase("error-logged", { nodes: [node], text: abbreviateError(error), count: 1, frame });
  return { facts: [logged], lines: [frame], quotes: quoteStderr(excerpt) };
}

/** Before the first operation, clients send only `init` and the workload's setup, and any failure is fatal. */
function explainFailedSetup(crash: Crash<"other">, evidence: CrashEvidence): Explanation | null {
  const { run } = evidence;
  if (run.history.length > 0) return null;
  const journal = Journal.of(run);
  const requests = [...run.messages.values()].filter(({ src }) => isClient(src));
  const exception = [crash.reason, ...crash.details].join("\n");
  for (const request of requests) {
    const reply = journal.replyTo(request);
    const fact = reply && describeWrongReply(request, reply, exception);
    if (!reply || !fact) continue;
    const json = truncateLine(printExactJson(reply.body));
    const steps = listWitnessSteps(run, { messages: [request], symptom: reply });
    return {
      facts: [fact],
      node: request.dest,
      steps,
      details: [phrase("detail-message", { messageId: reply.id, json })],
    };
  }
  const unanswered = requests.find((request) => journal.replyTo(request) === undefined);
  if (unanswered === undefined || !isTimeout(crash)) return null;
  const params = { node: unanswered.dest, type: typeOf(unanswered) };
  const { facts = [], ...silence } = explainSilence(params.node, params.type, evidence);
  return { ...silence, facts: [phrase("replied-only-to-init", params), ...facts], node: params.node };
}

function describeWrongReply(request: SendEvent, reply: SendEvent, exception: string): Phrase | null {
  const params = { node: request.dest, type: typeOf(request) };
  if (typeOf(reply) !== `${params.type}_ok`)
    return phrase("reply-has-wrong-type", { ...params, found: bodyValue(bodyField(reply, "type")) });
  const violation = parseMaelstromViolation(exception);
  const isQuoted = violation !== null && exception.includes(`:type "${params.type}"`);
  return isQuoted ? phrase("malformed-reply-in-history", { ...params, violation }) : null;
}

function explainException({ reason, details }: Crash<"other">): Explanation {
  const text = firstWords(reason.replace(/^.*Assert failed: /, "").replace(/\.$/, ""), MAX_REASON_WORDS);
  const advice = adviseOnException([reason, ...details].join("\n"));
  if (advice !== null) return { facts: [phrase("test-crash-reason", { text })], advice, steps: [] };
  const shown = details.slice(0, MAX_QUOTED_LINES).map(truncateLine);
  return {
    facts: [phrase("advice-see-jepsen-log", { text })],
    steps: [],
    details: shown.map((line) => phrase("detail-error-message", { text: line })),
  };
}

/**
 * Says which exception ended Maelstrom's analysis, and what to do about it.
 *
 * @param checker - its path in results.edn, or null if the whole analysis failed
 */
export function describeFailedAnalysis(checker: string | null, exception: string): readonly Phrase[] {
  const [firstLine = ""] = exception.trim().split("\n", 1);
  // Jepsen runs its checkers as futures, which wrap what they throw. Java ends a failed cast with its class loaders.
  const unwrapped = firstLine.replace(/^(java\.util\.concurrent\.ExecutionException: )+/, "");
  const reason = unwrapped.replace(/ \(\S+ (is|and \S+ are) in (unnamed )?module .*|\.$/, "");
  const failure = phrase("analysis-threw", { checker, text: firstWords(reason, MAX_REASON_WORDS) });
  const advice = adviseOnException(firstLine);
  return advice === null ? [failure] : [failure, advice];
}
