/**
 * Explains why the real Maelstrom crashed. Maelstrom's exception seldom names the cause. So we reconstruct
 * the node exit or failed setup request, and explain it as if it had happened in our own run.
 *
 * We show no times, because node logs have no timestamps and Maelstrom notices an exit only at the end.
 */

import { checkNodeFaults } from "@gossip-glomers/checkers";
import {
  bodyField,
  isClient,
  MessageIndex,
  type Nanoseconds,
  type NodeFault,
  type Run,
  runOfEvents,
  type SendEvent,
  type StoredRun,
  type TestCrash,
  type TraceEvent,
  typeOf,
} from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { explainExit } from "../crashes/crash.ts";
import { adviseOnStartError } from "../crashes/launch-advice.ts";
import type { Finding } from "../finding/finding.ts";
import { sliceAtWholeTrace } from "../logs/stack-trace.ts";
import { explainUnmatchedReplies } from "../replies/explain-unmatched-replies.ts";
import { explainVerdict } from "../results/explain.ts";
import { explainSetupFailure } from "../results/setup-failure.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { describeInvalidReply } from "../triage/malformed-reply.ts";
import { explainServiceRequests } from "../triage/service-request.ts";
import { triage } from "../triage/triage.ts";
import { removeColours, truncateLine } from "../wording/excerpts.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { adviseOnException, summarizeException } from "./jvm-exception.ts";
import { toLogEvents } from "./node-logs.ts";

interface CrashEvidence extends Pick<StoredRun, "nodeLogs"> {
  readonly run: Run;
}

type Crash<Kind extends TestCrash["kind"]> = Extract<TestCrash, { readonly kind: Kind }>;
type Explanation = Omit<CaseDraft, "headline">;

/**
 * Maelstrom quotes this many final stderr lines for a crashed node. An error further up in the log was
 * probably not fatal.
 */
const STDERR_TAIL_LINES = 32;
const MAX_QUOTED_LINES = 5;

/**
 * Matches the start of a fatal error. The whole log is searched for it, because Go and OCaml print stack
 * traces that can push it out of the last lines.
 */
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

/** @param isCauseKnown - whether `findSetupMistakes` already explains why the client got no reply */
export function explainMaelstromCrash(
  crash: TestCrash,
  evidence: CrashEvidence,
  isCauseKnown = false,
): readonly Finding[] {
  const draft = { ...explainByKind(crash, evidence, isCauseKnown), headline: describeMaelstromCrash(crash) };
  const node = "node" in crash ? crash.node : (draft.node ?? null);
  return buildFindings(evidence.run, "maelstrom-crashed", "error", [buildCase({ ...draft, node })]);
}

/** Finds invalid node output in a Maelstrom run that ended before its first operation. */
export function findSetupMistakes(run: Run): readonly Finding[] {
  // Skip late replies, which the crash explanation already reports.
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
      return explainTimeout(crash.node, findInit(evidence.run, crash.node), evidence);
    case "not-started":
      return {
        facts: [phrase("test-crash-reason", { text: crash.reason })],
        advice: adviseOnStartError(crash.errno),
        steps: [],
      };
    case "other":
      return explainFailedRequest(crash, evidence) ?? explainException(crash, evidence);
  }
}

function isTimeout(crash: TestCrash): boolean {
  return (
    crash.kind === "init-failed" || (crash.kind === "other" && crash.reason.includes("Client read timeout"))
  );
}

function explainNodeExit(crash: Crash<"node-exited">, { run, nodeLogs }: CrashEvidence): Explanation {
  const { node, status } = crash;
  const logged = nodeLogs.get(node) ?? [];
  const stderr = readFinalOutput(logged.length > 0 ? logged : crash.stderr);
  const stdout = crash.stdout.map(truncateLine);
  const fault = { fault: "exited", code: status, signal: null, stdout, stderr } as const;
  const { exited, at } = endRunWithExit(run, node, fault);
  const hasOperations = run.history.length > 0;

  const { headline, facts = [], messages = [], ...exit } = explainExit(exited, node, fault, at);
  const setup = explainSetupFailure(exited, { node, problem: "exit" });
  // Use the headline from `explainExit` only if it names an error. The report already shows the exit status
  // and last log lines.
  const isErrorKnown = headline.id === "crashed" || headline.id === "exited-without-handler";
  const cause = setup.facts.length > 0 || !isErrorKnown ? setup.facts : [headline];
  const suspects = messages.flatMap((id) => run.messages.get(id) ?? []);
  // Without a known error, the last log line may be routine logging, so it proves nothing about a message.
  const isUnproven =
    hasOperations && !isErrorKnown && suspects.some((suspect) => mayBeRoutineLog(run, suspect));
  // Without Maelstrom's message journal, we cannot tell what the node received.
  const hasJournal = run.events.some(({ kind }) => kind === "send");
  const circumstances =
    hasJournal && !isUnproven ? facts.flatMap((fact) => restateWithoutTime(node, fact)) : [];

  const hasStarted = hasOperations || MessageIndex.of(run).sentBy(node).length > 0;
  const lastOutput = isErrorKnown ? [] : quoteLastTextLine(stdout);
  return {
    facts: [...cause, ...circumstances],
    advice: !hasStarted && setup.advice.length > 0 ? setup.advice : exit.advice,
    lines: exit.lines,
    steps: listWitnessSteps(run, { messages: isUnproven ? [] : suspects }),
    quotes: [...lastOutput, ...(exit.quotes ?? [])],
    details: exit.details ?? [],
  };
}

/** Returns the run as our own host would have recorded it, ending with the node's last log lines and exit. */
function endRunWithExit(
  run: Run,
  node: string,
  fault: Extract<NodeFault, { fault: "exited" }>,
): { readonly exited: Run; readonly at: Nanoseconds } {
  const before = listEventsUntilExit(run, node);
  // The real exit time is unknown, so place it just after the last event. If it equalled a message's arrival
  // time, that message would be blamed.
  const at = (before.at(-1)?.at ?? 0) + 1;
  const exited: Run = {
    ...runOfEvents([...before, ...toLogEvents(node, fault.stderr, at), { kind: "fault", at, node, fault }]),
    // Flag the exit time as unknown. During setup the time is irrelevant, because any unanswered request ends
    // the test.
    ...(run.history.length > 0 && { hasUntimedExits: true }),
  };
  return { exited, at };
}

/**
 * Quotes the last stdout line, because some programs print their error there. Skips a protocol message,
 * because quoting it would suggest that it is wrong.
 */
function quoteLastTextLine(stdout: readonly string[]): readonly Phrase[] {
  const textLines = stdout.slice(-1).filter((line) => !line.startsWith("{"));
  return quoteLines("stdout", textLines);
}

/**
 * Rewords "request open at exit" as "request unanswered", because the request may have arrived after the
 * exit. Also drops the error's location, because the cause already includes it.
 */
function restateWithoutTime(node: string, fact: Phrase): readonly Phrase[] {
  if (fact.id === "raised-at") return [];
  if (fact.id !== "request-open-at-exit") return [fact];
  return [phrase("request-unanswered", { node, type: fact.params.type, client: fact.params.sender })];
}

/**
 * Whether the node has handled this message type before. If so, a mention of the type in the last log line
 * may be routine logging.
 */
function mayBeRoutineLog(run: Run, suspect: SendEvent): boolean {
  const messageIndex = MessageIndex.of(run);
  const first = messageIndex
    .deliveriesTo(suspect.dest)
    .find(({ message }) => typeOf(message) === typeOf(suspect));
  return first?.message !== suspect || messageIndex.replyTo(suspect) !== undefined;
}

/**
 * Returns the events up to the arrival of the first request that the node never answered. Later messages went
 * to a dead process.
 */
function listEventsUntilExit(run: Run, node: string): readonly TraceEvent[] {
  const messageIndex = MessageIndex.of(run);
  const requests = messageIndex.deliveriesTo(node).filter(({ message }) => isClient(message.src));
  const lastAnswered = requests.findLastIndex(({ message }) => messageIndex.replyTo(message) !== undefined);
  const ignored = requests[lastAnswered + 1];
  if (ignored === undefined) return run.events;
  const lastSent = messageIndex.sentBy(node).at(-1);
  const lastSentPosition = lastSent === undefined ? 0 : messageIndex.sendPosition(lastSent);
  return run.events.slice(0, Math.max(ignored.position, lastSentPosition) + 1);
}

/**
 * Returns the end of a node's log. Starts earlier if that is needed to include a fatal error or a whole stack
 * trace.
 */
function readFinalOutput(log: readonly string[]): readonly string[] {
  const tailStart = Math.max(log.length - STDERR_TAIL_LINES, 0);
  const fatalIndex = log.findLastIndex((line) => FATAL_LINE.test(line));
  const start = fatalIndex < 0 ? tailStart : Math.min(fatalIndex, tailStart);
  return sliceAtWholeTrace(log, start).map((line) => truncateLine(removeColours(line)));
}

function quoteLines(stream: string, lines: readonly string[]): readonly Phrase[] {
  const written = lines.filter((line) => line.trim() !== "");
  return written.slice(-MAX_QUOTED_LINES).map((line) => phrase("detail-output", { stream, line }));
}

function findInit(run: Run, node: string): SendEvent | undefined {
  return [...run.messages.values()].find((message) => message.dest === node && typeOf(message) === "init");
}

/**
 * @param request - the request that timed out. Undefined if `init` timed out and the run has no journal. In
 * that case, we do not know the node's output either.
 */
function explainTimeout(node: string, request: SendEvent | undefined, evidence: CrashEvidence): Explanation {
  const { run, nodeLogs } = evidence;
  const stderr = readFinalOutput(nodeLogs.get(node) ?? []);
  const logged = runOfEvents([...run.events, ...toLogEvents(node, stderr, run.events.at(-1)?.at ?? 0)]);
  const type = request === undefined ? "init" : typeOf(request);
  const msgId = request === undefined ? 1 : Number(bodyField(request, "msg_id"));
  const { facts, advice } = explainSetupFailure(logged, { node, problem: "timeout", type, msgId });
  return {
    facts: request === undefined ? facts.filter(({ id }) => id !== "no-line-on-stdout") : facts,
    advice,
    lines: facts.flatMap((fact) => (fact.id === "error-logged" ? (fact.params.frame ?? []) : [])),
    steps: listWitnessSteps(run, { messages: request === undefined ? [] : [request] }),
    details: quoteLines("stderr", stderr),
  };
}

/** Explains a failed `init` or workload setup request. Any failure before the first operation is fatal. */
function explainFailedRequest(crash: Crash<"other">, evidence: CrashEvidence): Explanation | null {
  const { run } = evidence;
  if (run.history.length > 0) return null;
  const messageIndex = MessageIndex.of(run);
  const requests = [...run.messages.values()].filter(({ src }) => isClient(src));
  for (const request of requests) {
    const reply = messageIndex.replyTo(request);
    const explanation = reply && explainWrongReply(run, request, reply);
    if (explanation) return explanation;
  }
  const unanswered = requests.find((request) => messageIndex.replyTo(request) === undefined);
  if (unanswered === undefined || !isTimeout(crash)) return null;
  const params = { node: unanswered.dest, type: typeOf(unanswered) };
  const { facts = [], ...timeout } = explainTimeout(params.node, unanswered, evidence);
  return { ...timeout, facts: [phrase("replied-only-to-init", params), ...facts], node: params.node };
}

function explainWrongReply(run: Run, request: SendEvent, reply: SendEvent): Explanation | null {
  const node = request.dest;
  const type = typeOf(request);
  // Maelstrom accepts any `init_ok` reply, whatever its other fields.
  if (type === "init" && typeOf(reply) === "init_ok") return null;
  const invalid = describeInvalidReply(run, request, reply);
  if (invalid === null) return null;
  const problem = typeOf(reply) === `${type}_ok` ? "malformed-reply" : "wrong-type";
  const msgId = Number(bodyField(request, "msg_id"));
  return {
    facts: [invalid.headline, ...invalid.facts],
    advice: explainSetupFailure(run, { node, problem, type, msgId }).advice,
    node,
    steps: listWitnessSteps(run, { messages: [request], symptom: reply }),
    details: [invalid.returned, invalid.expected],
  };
}

const TOO_FEW_CLIENTS = /:concurrency/;

function explainException(
  { reason, details }: Crash<"other">,
  { run, nodeLogs }: CrashEvidence,
): Explanation {
  const exception = [reason, ...details].join("\n");
  // This advice applies only to Maelstrom runs, which have a journal or node logs.
  if (TOO_FEW_CLIENTS.test(exception) && (run.events.length > 0 || nodeLogs.size > 0))
    return { facts: [phrase("too-few-clients")], advice: phrase("advice-double-concurrency"), steps: [] };
  const text = summarizeException(reason);
  const advice = adviseOnException(exception);
  if (advice === null) return { facts: [phrase("advice-see-jepsen-log", { text })], steps: [] };
  return { facts: [phrase("test-crash-reason", { text })], advice, steps: [] };
}
