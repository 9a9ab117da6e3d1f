/** Runs a user's node in the engine, and explains the result in terms of the node's source lines. */

import {
  examineRun,
  findFailedCheck,
  PARTS,
  withoutTargets,
  withVirtualTimeDefaults,
} from "@gossip-glomers/challenges";
import {
  type Finding,
  isReasonForVerdict,
  renderFinding,
  type Story,
  showsException,
} from "@gossip-glomers/diagnostics";
import {
  buildRepeatCommand,
  inVirtualTime,
  OptionError,
  parseTestArguments,
  type RunOutcome,
  type RunResult,
  runAndJudge,
  splitShellWords,
  type TestOptions,
} from "@gossip-glomers/engine";
import type { Node } from "@gossip-glomers/protocol";
import { buildPageData } from "@gossip-glomers/report";
import {
  createStoppedRun,
  evaluateLimits,
  type FinishedRun,
  type LineNote,
  type RunResponse,
  type StoppedRun,
} from "@gossip-glomers/report/play";
import { type SourceLocation, type TraceEvent, traceHeaderLine, traceLine } from "@gossip-glomers/trace";
import { blameFaultyLine, mapStepsToLines } from "./blame.ts";
import { ErrorTracker, isProgrammingError } from "./error-tracker.ts";
import { explainCrash } from "./explain-error.ts";
import { LineTracker } from "./line-tracker.ts";
import { loadServer } from "./load-module.ts";
import { measureBaseline } from "./measure-baseline.ts";
import type { SimulateRequest } from "./messages.ts";
import type { CodeObserver } from "./observe-node.ts";
import { evaluateRules } from "./rules.ts";
import { RunGuard } from "./run-guard.ts";
import { SOURCE_FILE, setStackTraceLimit } from "./stack.ts";
import { chooseWording } from "./wording.ts";

/**
 * Limits the cases per finding, because the page must wait until every case is explained. Explaining a
 * hundred cases would take as long as the run itself.
 */
const MAX_OTHER_CASES = 10;

interface Trackers {
  readonly lines: LineTracker;
  readonly errors: ErrorTracker;
}

/**
 * @param onStop receives the response if the guard stops the run. The user's code may keep running after
 * that, so the caller must not wait for the returned promise, and should terminate the worker.
 * @param onProgress is called once per simulated second
 */
export async function simulate(
  request: SimulateRequest,
  onStop: (stopped: StoppedRun) => void,
  onProgress: (simulatedSeconds: number) => void = () => {},
): Promise<RunResponse> {
  setStackTraceLimit();
  const trackers = { lines: new LineTracker(request.code), errors: new ErrorTracker(request.code) };
  const guard = new RunGuard(request, trackers.lines, trackers.errors, onStop);
  const setUpNode = loadServer(request.code, createObserver(trackers, guard));

  // The engine reports a node that fails to start only as text, so the error itself is kept here.
  const startupErrors: unknown[] = [];
  const server = (node: Node): void => {
    try {
      setUpNode(node);
    } catch (error) {
      startupErrors.push(error);
      throw error;
    }
  };
  const locateError = (error: unknown): readonly SourceLocation[] =>
    trackers.errors.listLines(error).map((line) => ({ file: SOURCE_FILE, line }));
  const onEvent = createEventListener(trackers.lines, guard, onProgress);

  let options: TestOptions;
  let outcome: RunOutcome;
  try {
    const argv = splitShellWords(request.options);
    options = parseOptions(argv);
    outcome = await runAndJudge({
      options,
      seed: request.seed,
      environment: inVirtualTime(server, { locateError }),
      // Each node has its own globals, but built-in objects and imported packages are common to all.
      mayShareState: true,
      omitsCostlyWarnings: request.isGrading,
      // A planned run is one of the challenge's tests. The CLI runs those too, so apply the same storm limit.
      limitsStorms: Boolean(request.planned),
      trace: { write: onEvent },
      again: buildRepeatCommand(["test", "--module", SOURCE_FILE, ...argv], [], request.seed),
    });
  } catch (error) {
    if (!(error instanceof OptionError)) throw error;
    return createStoppedRun("These options cannot be run.", error.message);
  }
  const explained =
    outcome.kind === "crashed"
      ? explainStop(outcome.reason, startupErrors, trackers)
      : await explainRun(request, outcome.judged, outcome.events, trackers);
  const isValid = outcome.kind === "judged" && outcome.judged.status === "valid";
  const response = { ...explained, failedCheck: isValid ? null : findFailedCheck(outcome) };
  const part = PARTS.find(({ id }) => id === request.challengeId);
  if (part === undefined || !request.planned) return response;
  return {
    ...response,
    evidence: examineRun(withoutTargets(part), request.planned, { outcome, options }),
  };
}

/** @throws {OptionError} if the options are invalid, or not allowed in the playground */
function parseOptions(argv: readonly string[]): TestOptions {
  const options = withVirtualTimeDefaults(parseTestArguments([...argv, "--module", SOURCE_FILE]));
  // Reject options that could inject a shell command. Options may come from a shared link, and end up in a
  // command line that the user copies.
  if (options.subject.build !== undefined) throw new OptionError("--build works only on the command line");
  if (options.subject.env !== undefined) throw new OptionError("--env works only on the command line");
  return options;
}

/**
 * Returns a listener that passes each trace event to the line tracker and the guard, and reports progress.
 */
function createEventListener(
  lines: LineTracker,
  guard: RunGuard,
  onProgress: (simulatedSeconds: number) => void,
): (event: TraceEvent) => void {
  let reportedSeconds = 0;
  return (event) => {
    const seconds = Math.floor(event.at / 1e9);
    if (seconds > reportedSeconds) {
      reportedSeconds = seconds;
      onProgress(seconds);
    }
    if (event.kind === "send") lines.recordSend(event);
    guard.countEvent(event);
  };
}

function explainStop(reason: string, startupErrors: readonly unknown[], trackers: Trackers): StoppedRun {
  if (startupErrors.length > 0) return explainCrash(startupErrors[0]);
  const { fatal, firstError } = trackers.errors;
  if (fatal !== null) return fatal;
  const [headline = "", ...details] = reason.split("\n");
  const because = details.filter((text) => !isStackFrame(text));
  if (firstError !== null)
    because.push(`Before that, line ${firstError.line} had an error: ${firstError.text}`);
  return createStoppedRun(headline, because.join(" "));
}

function isStackFrame(text: string): boolean {
  return /^\s*at /.test(text);
}

function createObserver({ lines, errors }: Trackers, guard: RunGuard): CodeObserver {
  return {
    onLine(node, line) {
      guard.countCall(line);
      lines.recordLine(node, line);
      errors.recordCall(line);
    },
    onLoopIteration: (line) => guard.countLoopIteration(line),
    onCaughtError(error) {
      if (!isProgrammingError(error)) return;
      errors.recordCaught(error);
      guard.countCaughtError(error);
    },
    onLoggedError: (error) => errors.recordLogged(error),
    onUncaughtError: (error) => errors.recordUncaught(error),
    onFatalError: (error) => errors.recordFatal(error),
    onMissingFeature: (error) => guard.stopForMissingFeature(error),
    onHandlerCall: (line) => errors.recordCall(line),
    onTimerCall: () => errors.forgetLastCall(),
    onLikelyMistake: (text, line) => errors.recordLikelyMistake(text, line),
  };
}

async function explainRun(
  request: SimulateRequest,
  result: RunResult,
  events: readonly TraceEvent[],
  { lines, errors }: Trackers,
): Promise<FinishedRun> {
  const data = buildPageData({ ...result, partId: request.challengeId });
  const isValid = data.valid === true;
  const wording = chooseWording(request);
  const findings = data.findings.map((finding) => renderFinding(limitCases(finding), wording));

  const officialLimits = await evaluateLimits(
    { ...request, wording, measureBaseline: () => measureBaseline(request, result) },
    result,
  );
  const limits = [...officialLimits, ...evaluateRules(request.challengeId, result, wording)];
  const violations = limits.filter(({ violation }) => violation !== null);
  const error = isValid && violations.length === 0 ? errors.firstError : errors.failureNote;

  const stepLines = mapStepsToLines(findings, result.run, lines);
  const [lead] = findings;

  const hasFault = lead !== undefined && (!isValid || showsException(lead));
  const blame = hasFault ? blameFaultyLine(lead, result.run, lines, request.code) : null;

  if (lead !== undefined && error !== null)
    findings[0] = { ...lead, story: leadWithError(lead.story, error, findings) };

  // The summary must repeat the playground's wording of its finding.
  const leadingStory = data.summary.leadsWithFinding ? findings[0]?.story : undefined;
  const { headline, because } = leadingStory ?? data.summary;
  const summary = { ...data.summary, headline, because };

  const needsTrace = !request.isGrading || !isValid;
  const trace = needsTrace ? [traceHeaderLine(result.header), ...events.map(traceLine)].join("\n") : "";
  return { kind: "finished", data: { ...data, summary, findings }, trace, stepLines, limits, error, blame };
}

function limitCases(finding: Finding): Finding {
  const { story } = finding;
  return { ...finding, story: { ...story, others: story.others.slice(0, MAX_OTHER_CASES) } };
}

/**
 * Replaces the headline with the playground's description of the error in the user's code. The checker's
 * finding moves to `because`.
 */
function leadWithError(story: Story, error: LineNote, findings: readonly Finding[]): Story {
  const { id, params } = story.phrases.headline;
  const isException = id === "error-uncaught";
  if (!isException && quotesText(params, error.text)) return story;
  const symptom = isException ? findings.find(isReasonForVerdict)?.story.headline : story.headline;
  return {
    ...story,
    headline: error.text,
    because: `It happened on line ${error.line}. ${symptom ?? ""}`.trim(),
  };
}

/** Searches a phrase's params, which may hold other phrases, for a text that the node wrote. */
function quotesText(params: unknown, text: string): boolean {
  if (typeof params === "string") return params.includes(text);
  if (typeof params !== "object" || params === null) return false;
  return Object.values(params).some((param) => quotesText(param, text));
}
