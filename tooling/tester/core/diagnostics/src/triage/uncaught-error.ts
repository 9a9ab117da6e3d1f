/**
 * Reports uncaught exceptions in nodes built on our library. The library keeps the node running, so the run
 * may be valid, or fail much later and elsewhere:
 *
 *     n0 and n1 threw 84 errors like "TypeError: …", from gossiper.ts:14.
 *
 * The story shows the execution that threw. It does not claim that the exception caused a failure.
 *
 * In virtual time, the library passes each exception to the host as structured data. For a real process,
 * this module parses callback errors from the log instead.
 *
 * The host attaches the structured data to the exception's first log line (`exception-log.ts`).
 */
import {
  isFailedAssertion,
  MessageIndex,
  type Run,
  readFailedAssertion,
  type SendEvent,
  type ThrownException,
} from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { findRefusedCall } from "../crashes/failed-call.ts";
import { describeFailedCall } from "../crashes/thrown-error.ts";
import { findUnreturnedCall, isTimeoutUnderFault } from "../evidence/timed-out-calls.ts";
import type { Finding } from "../finding/finding.ts";
import type { EventStep } from "../finding/story.ts";
import type { OwnTraits } from "../finding/traits.ts";
import { type LogEntry, listEntries, listEntriesByNode } from "../logs/entries.ts";
import { identifyError, quoteRestOfError } from "../logs/logged-errors.ts";
import type { LoggedError } from "../logs/stack-trace.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import { describeInvalidReply, type ViolationPhrase } from "./malformed-reply.ts";

const UNCAUGHT = /^(?:\S+ )?ERROR Uncaught exception; the node keeps running: (.*)/;

/** Kept small, because later errors often follow from the first. */
const MAX_FINDINGS = 3;

/** Keeps the error short enough for a headline. */
const MAX_ERROR_WORDS = 14;

interface UncaughtError extends LogEntry {
  readonly error: LoggedError;
}

/**
 * Returns a warning for each of the first few distinct errors, in time order. Failed assertions are moved to
 * the start, because they are certainly bugs. Timeouts that occurred during a fault are moved to the end.
 */
export function explainUncaughtErrors(run: Run): readonly Finding[] {
  const groups = groupUncaughtErrors(run);
  const timeouts = groups.filter(([first]) => first !== undefined && isTimeoutUnderFault(run, first));
  const assertions = groups.filter(([first]) => first !== undefined && isAssertion(first));
  const others = groups.filter((group) => !assertions.includes(group) && !timeouts.includes(group));
  const cases = [...assertions, ...others, ...timeouts]
    .slice(0, MAX_FINDINGS)
    .flatMap((group) => explainGroup(run, group) ?? []);
  return cases.flatMap((explanation) => buildFindings(run, "uncaught-error", "warning", [explanation]));
}

/** Explains the first exception that the library reported as structured data. */
export function explainFirstException(run: Run): FindingCase | undefined {
  const group = groupUncaughtErrors(run).find(([first]) => first?.thrown !== undefined);
  return group && explainGroup(run, group);
}

function groupUncaughtErrors(run: Run): readonly (readonly UncaughtError[])[] {
  const errors = [...listEntriesByNode(run).values()].flat().flatMap(readUncaughtError);
  errors.sort((a, b) => a.position - b.position);
  // Group failed assertions separately, because one source line may throw both an assertion error and another
  // error.
  return [...Map.groupBy(errors, (each) => `${identifyError(each.error)} ${isAssertion(each)}`).values()];
}

function isAssertion({ error }: UncaughtError): boolean {
  return isFailedAssertion(error.message);
}

function findTraits(run: Run, uncaught: UncaughtError): OwnTraits | undefined {
  if (isAssertion(uncaught)) return { isFailedAssertion: true };
  return isTimeoutUnderFault(run, uncaught) ? { isDueToFault: true } : undefined;
}

/**
 * Whether the finding's story shows how the exception was thrown. That requires structured exception data
 * from the library.
 */
export function showsException({ kind, story }: Finding): boolean {
  return kind === "uncaught-error" && story.steps.length > 0;
}

/** Whether the finding is about a reply that the library refused to send. */
export function isRefusedReply({ story }: Finding): boolean {
  return Object.hasOwn(story.phrases.headline.params ?? {}, "isUnsent");
}

/** Whether our library reported an exception in this node, which proves that the node uses the library. */
export function hasUncaughtError(run: Run, node: string): boolean {
  return listEntries(run, node).some((entry) => readUncaughtError(entry).length > 0);
}

function readUncaughtError(entry: LogEntry): readonly UncaughtError[] {
  const { line, exception, thrown } = entry;
  if (thrown !== undefined && exception !== undefined) return [{ ...entry, error: exception }];
  const message = UNCAUGHT.exec(line)?.[1] ?? readFailedAssertion(entry);
  if (message === null) return [];
  const frame = exception?.frame ?? null;
  return [{ ...entry, error: { message, frame, isInProject: frame !== null, excerpt: [line] } }];
}

function findRequest(run: Run, { request }: ThrownException): SendEvent | undefined {
  return request === undefined ? undefined : run.messages.get(request);
}

function explainGroup(run: Run, occurrences: readonly UncaughtError[]): FindingCase | undefined {
  const [first] = occurrences;
  if (first === undefined) return undefined;
  const { node, at, error, thrown } = first;
  const text = firstWords(error.message, MAX_ERROR_WORDS);
  const nodes = [...new Set(occurrences.map((occurrence) => occurrence.node))].sort();
  return buildCase({
    headline: phrase("error-uncaught", { nodes, text, count: occurrences.length, frame: error.frame }),
    lines: error.frame === null ? [] : [error.frame],
    details: quoteRestOfError(error, text),
    signature: identifyError(error),
    at,
    node,
    steps: [],
    traits: findTraits(run, first),
    ...(thrown && explainThrow(run, first, thrown)),
  });
}

/** Builds the steps and source lines that show where the exception came from. */
function explainThrow(run: Run, uncaught: UncaughtError, thrown: ThrownException): Partial<CaseDraft> {
  const request = findRequest(run, thrown);
  const reply = request && MessageIndex.of(run).replyTo(request);
  const { at } = uncaught;
  const step = createThrowStep(uncaught);
  const exchange = [request, reply].filter((message) => message !== undefined);
  const markedThrow = { events: [{ ...step, isRootCause: true }], messages: exchange };
  if (step.visit !== undefined) return { steps: listWitnessSteps(run, markedThrow) };

  // The stack contains no user code, so locate the failing code through the reply or the failed call instead.
  if (request !== undefined && reply !== undefined) {
    const steps = listWitnessSteps(run, { messages: [request], symptom: reply });
    const lines = reply.source === undefined ? [] : [reply.source];
    return { steps, lines, ...explainInvalidReply(run, request, reply, thrown) };
  }
  const call = request === undefined ? findFailedCall(run, uncaught) : undefined;
  if (call === undefined) return { steps: listWitnessSteps(run, markedThrow) };
  const refusal = MessageIndex.of(run).replyTo(call);
  const messages = refusal === undefined || refusal.at > at ? [call] : [call, refusal];
  return {
    facts: [describeFailedCall(call, null)],
    lines: call.source === undefined ? [] : [call.source],
    steps: listWitnessSteps(run, { events: [{ ...step, isWrong: true }], messages, rootCause: call }),
  };
}

/** Builds the step for an exception, with the line that threw if the stack contains user code. */
export function createThrowStep({ node, at, position, thrown }: LogEntry): EventStep {
  const step: EventStep = { role: "silence", phrase: phrase("step-throws", { node }), at, position, node };
  const [frame] = thrown?.frames ?? [];
  if (frame === undefined) return step;
  const visit = { file: frame.file, line: frame.line, node, by: at };
  return { ...step, visit: thrown?.request === undefined ? visit : { ...visit, message: thrown.request } };
}

/**
 * Explains why the library refused to send a handler's result. If the library reported a cause, the headline
 * shows it.
 */
function explainInvalidReply(
  run: Run,
  request: SendEvent,
  errorReply: SendEvent,
  { invalidReply }: ThrownException,
): Partial<CaseDraft> {
  const source = errorReply.source ?? null;
  const description =
    invalidReply && describeInvalidReply(run, request, { ...errorReply, body: invalidReply.body });
  const location = source === null ? [] : [phrase("raised-in-handler", { source })];
  if (!description) return { facts: location };
  const { facts, advice, returned, expected } = description;
  const { note } = invalidReply;
  const headline = addParams(description.headline, { isUnsent: true });

  // An unserializable value can explain a wrong or missing field, but not an extra or misnamed field.
  const isAboutValue = headline.id === "reply-has-wrong-value" || headline.id === "reply-lacks-field";
  if (note !== null && isAboutValue && facts.length === 0) {
    // The headline already names the request type.
    const cause = truncateLine(note.replace(`${headline.params.type}_ok: `, ""));
    // Omit the serialized reply. It would mislead, because a promise or a Set serializes as `{}`.
    return { headline: addParams(headline, { cause }), facts: location, details: [expected] };
  }
  const notes = note === null ? [] : [phrase("detail-library-note", { text: note })];
  return { headline, facts: [...facts, ...advice, ...location], details: [returned, expected, ...notes] };
}

function addParams<Headline extends ViolationPhrase>(
  headline: Headline,
  params: Partial<Headline["params"]>,
): Headline {
  return { ...headline, params: { ...headline.params, ...params } };
}

function findFailedCall(run: Run, uncaught: UncaughtError): SendEvent | undefined {
  const { node, at, error, thrown } = uncaught;
  if (thrown?.timedOutCall === undefined) return findRefusedCall(run, node, error, at);
  return findUnreturnedCall(run, uncaught);
}
