/** Reduces findings and error messages to what a program or a coding agent needs, within a few kB. */
import {
  type Finding,
  findLoggedError,
  formatTime,
  type LoggedError,
  type Story,
  type StoryStep,
  toLoggedError,
} from "@gossip-glomers/diagnostics";
import type { RunOutcome } from "@gossip-glomers/engine";
import { type RunCode, runOfEvents, type SourceLocation, type TraceEvent } from "@gossip-glomers/trace";
import { withRecording } from "../code/cite-lines.ts";
import { formatSource } from "../format.ts";
import { findShrunkReason, listFindings } from "../summary/run-summary.ts";
import { renderCode, renderSetupCode } from "../terminal/code.ts";
import type { ShrunkRun } from "../terminal/screen.ts";
import { createStyle } from "../terminal/style.ts";
import { describeMessage, limitQuotes, shorten } from "./describe-message.ts";
import type { ResolveLocation, ResultFinding } from "./result.ts";

const MAX_FINDINGS = 5;

/** Matches a location in compiler output: `./main.go:12:3: undefined: x`. */
const FILE_AND_LINE = /(?<![^\s"'(])([^\s"'():]+):(\d+)/;

const LISTING_STYLE = { ...createStyle(false), omitsLegends: true };

/** @param shrunk - see `summarizeRun` */
export function listRunFindings(
  outcome: RunOutcome,
  resolve: ResolveLocation,
  code: RunCode | null = null,
  shrunk: ShrunkRun | null = null,
): readonly ResultFinding[] {
  if (outcome.kind === "crashed") {
    const listing = code === null ? [] : renderSetupCode(code, runOfEvents(outcome.events), LISTING_STYLE);
    return [addListing(describeCrash(outcome.reason, outcome.events, resolve), listing)];
  }
  const original = { judged: outcome.judged, code };
  // Fixing the first finding often fixes the others, so only it keeps its steps.
  const others = reduceFindings(original, resolve)
    .slice(1)
    .map((finding) => ({ ...finding, steps: [] }));
  const shown = shrunk !== null && findShrunkReason(outcome.judged, shrunk.judged) ? shrunk : original;
  const [first] = reduceFindings(shown, resolve);
  if (first === undefined) return [];
  const listing = renderCode(listFindings(shown.judged)[0], shown.code, shown.judged.run, LISTING_STYLE);
  return [addListing(first, shown.code === null ? [] : listing), ...others];
}

function reduceFindings({ judged, code }: ShrunkRun, resolve: ResolveLocation): readonly ResultFinding[] {
  const findings = withRecording(listFindings(judged), code, judged.run);
  return findings.slice(0, MAX_FINDINGS).map((finding) => reduceFinding(finding, resolve));
}

function addListing(finding: ResultFinding, paragraphs: readonly string[]): ResultFinding {
  return { ...finding, quotes: [...finding.quotes, ...paragraphs.flatMap((text) => text.split("\n"))] };
}

/**
 * Describes a crash. Uses a node's logged error as the cause, since the first line of `reason` rarely names
 * it.
 */
function describeCrash(
  reason: string,
  events: readonly TraceEvent[],
  resolve: ResolveLocation,
): ResultFinding {
  const finding = describeMessage("crash", reason);
  const error = listLastErrors(events).find(({ isInProject }) => isInProject);
  if (error === undefined) return finding;
  const located = { ...finding, ...toFields(resolveFirst([error.frame], resolve)) };
  if (error.message.includes(finding.headline)) return located;
  return { ...located, headline: finding.headline.replace(/\.?$/, "."), cause: shorten(error.message) };
}

/** Describes why a command could not run. The message may quote a compiler or a stack trace. */
export function describeError(message: string, resolve: ResolveLocation): ResultFinding {
  const finding = describeMessage("cannot-run", message);
  const error = findLoggedError(message.split("\n"));
  const named = error?.isInProject ? [error.frame] : [...finding.quotes, finding.headline].map(parseLocation);
  const location = resolveFirst(named, resolve);
  return { ...finding, ...toFields(location) };
}

function reduceFinding({ kind, severity, story }: Finding, resolve: ResolveLocation): ResultFinding {
  return {
    kind,
    severity,
    headline: shorten(story.headline),
    cause: shorten(story.because),
    ...toFields(relateLine(story, resolve)),
    steps: story.steps.map((step) => formatStep(step, resolve)),
    quotes: limitQuotes(story.quotes ?? []),
  };
}

/**
 * How a source line relates to a finding: the failure happened there ("failed"), it sent a reply that other
 * lines computed ("replied"), or it merely sent the story's last message ("sent").
 */
type LineRelation = "failed" | "replied" | "sent";

/** Returns null if the finding has no line. */
function relateLine(story: Story, resolve: ResolveLocation): RelatedLine | null {
  for (const [candidate, relation] of listCandidateLines(story)) {
    const location = candidate ? resolve(candidate) : null;
    if (location !== null) return { ...location, relation };
  }
  return null;
}

interface RelatedLine extends SourceLocation {
  readonly relation: LineRelation;
}

type CandidateLine = readonly [location: SourceLocation | null | undefined, relation: LineRelation];

/** Lists locations, best first: the story's `failedAt`, the root cause, the wrong reply, the last message. */
function listCandidateLines({ failedAt = [], steps }: Story): readonly CandidateLine[] {
  const relateStep = (step: StoryStep | undefined, relation: LineRelation): CandidateLine => [
    step?.source,
    step?.role === "answer" ? "replied" : relation,
  ];
  // Skip a message after which the receiver went silent, because its sender did nothing wrong.
  const rootCause = steps.find(({ isRootCause, precedesSilence }) => isRootCause && !precedesSilence);
  const wrongStep = steps.find(({ isWrong }) => isWrong);
  const lastWithSource = steps.findLast(({ source }) => source !== undefined);
  return [
    ...failedAt.map((line): CandidateLine => [line, "failed"]),
    relateStep(rootCause, "failed"),
    relateStep(wrongStep, "sent"),
    relateStep(lastWithSource, "sent"),
  ];
}

/** Returns, for each node, the last error that it logged. */
function listLastErrors(events: readonly TraceEvent[]): readonly LoggedError[] {
  const logs = events.filter((event) => event.kind === "log");
  return [...new Set(logs.map(({ node }) => node))].flatMap((node) => {
    const own = logs.filter((log) => log.node === node);
    const last = own.findLast(({ thrown }) => thrown !== undefined);
    if (last?.thrown !== undefined) return toLoggedError(last.thrown, last.line);
    return findLoggedError(own.map(({ line }) => line)) ?? [];
  });
}

function parseLocation(text: string): SourceLocation | null {
  const [, file, line] = FILE_AND_LINE.exec(text) ?? [];
  return file === undefined ? null : { file, line: Number(line) };
}

function resolveFirst(
  candidates: readonly (SourceLocation | null | undefined)[],
  resolve: ResolveLocation,
): SourceLocation | null {
  for (const candidate of candidates) {
    const location = candidate ? resolve(candidate) : null;
    if (location !== null) return location;
  }
  return null;
}

function toFields(location: SourceLocation | null): Pick<ResultFinding, "file" | "line"> {
  return { file: location?.file ?? null, line: location?.line ?? null };
}

/** `2.053 s: n1 sends the value to n0, but the message is lost (main.go:38) [root cause]` */
function formatStep(
  { at, sentence, source, isRootCause, isWrong }: StoryStep,
  resolve: ResolveLocation,
): string {
  const parts = [`${formatTime(at)}: ${shorten(sentence)}`];
  if (source !== undefined) parts.push(`(${formatSource(resolve(source) ?? source)})`);
  if (isRootCause === true) parts.push("[root cause]");
  else if (isWrong === true) parts.push("[wrong]");
  return parts.join(" ");
}
