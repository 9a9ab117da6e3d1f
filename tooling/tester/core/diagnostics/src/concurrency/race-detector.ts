/**
 * Explains the reports of Go's race detector (`go build -race`) in a node's stderr.
 *
 * A report lists two accesses, each with a header and a stack. The goroutines' creation stacks follow.
 */

import { RACE_REPORT_START } from "@gossip-glomers/checkers";
import type { Nanoseconds, Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { FRAME_FORMATS, findOwner } from "../logs/frames.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import type { LoggedAccess } from "../wording/phrases/concurrency.ts";

/** Matches the end of the two access stacks: a separator line, or the first goroutine creation stack. */
const REPORT_END = /^(={18}$|Goroutine \d+ )/;

/** Such as `Previous write at 0x00c000124018 by goroutine 7:`. */
const ACCESS_HEADER = /^(?:previous )?(?:atomic )?(read|write) at 0x[\da-f]+ by /i;

/** The second line of a frame, such as `      /src/node/main.go:41 +0x1d`. The first names the function. */
const FRAME_LOCATION = /^ {6}(?<location>.*?(?<fileAndLine>[^/]+\.(?:go|s):\d+))(?: \+0x[\da-f]+)?$/;

interface Frame {
  /** Whether the frame is in user code, rather than a dependency or the standard library. */
  readonly isUserCode: boolean;
  /**
   * The full location, such as `/src/node/main.go:41`. Use it to compare lines, because file names can repeat
   * across packages.
   */
  readonly location: string;
  /** `main.go:41`, as the report shows it. */
  readonly line: string;
  /** The frame's two lines of stderr. */
  readonly text: readonly string[];
}

interface AccessStack {
  readonly kind: LoggedAccess["kind"];
  readonly header: string;
  /** Innermost first. Empty if the detector could not restore the stack. */
  readonly frames: Frame[];
}

interface RaceReport {
  readonly node: string;
  readonly at: Nanoseconds;
  /** The later access, which triggered the report, and then the earlier one. */
  readonly stacks: AccessStack[];
}

export function explainLoggedRaces(run: Run): readonly Finding[] {
  const reports = [...run.logs.keys()].flatMap((node) => parseReports(run, node));
  reports.sort((a, b) => a.at - b.at);
  const cases: FindingCase[] = [];
  // All nodes run the same code, so they report the same pairs of lines. Each pair is shown once.
  for (const [earliest] of Map.groupBy(reports, identifyRacingLines).values()) {
    const findingCase = earliest === undefined ? null : explainReport(earliest);
    if (findingCase !== null) cases.push(findingCase);
  }
  return buildFindings(run, "logged-data-race", "warning", cases);
}

/** Returns the same key whichever of the two accesses came first. */
function identifyRacingLines({ stacks }: RaceReport): string {
  const locations = stacks.map((stack) => selectFrame(stack)?.location);
  return locations.sort().join();
}

function parseReports(run: Run, node: string): readonly RaceReport[] {
  const reports: RaceReport[] = [];
  let openReport: RaceReport | null = null;
  let previousLine = "";
  for (const { at, line } of run.logs.get(node) ?? []) {
    if (line === RACE_REPORT_START) {
      openReport = { node, at, stacks: [] };
      reports.push(openReport);
    } else if (openReport !== null) {
      if (REPORT_END.test(line)) openReport = null;
      else addLine(openReport, line, previousLine);
    }
    previousLine = line;
  }
  return reports;
}

/**
 * Adds an access header or a stack frame to the report. Ignores other lines, such as the node's own logging.
 */
function addLine({ stacks }: RaceReport, line: string, previousLine: string): void {
  const [, verb] = ACCESS_HEADER.exec(line) ?? [];
  if (verb !== undefined) {
    stacks.push({ kind: verb.toLowerCase() === "read" ? "read" : "write", header: line, frames: [] });
    return;
  }
  const { location, fileAndLine } = FRAME_LOCATION.exec(truncateLine(line))?.groups ?? {};
  if (location === undefined || fileAndLine === undefined) return;
  const isUserCode = findOwner(FRAME_FORMATS.go, `${previousLine.trim()}\n${line}`) === "user";
  stacks.at(-1)?.frames.push({ isUserCode, location, line: fileAndLine, text: [previousLine, line] });
}

/** Prefers the innermost frame in user code. A goroutine started by a library may have none. */
function selectFrame({ frames }: AccessStack): Frame | undefined {
  return frames.find(({ isUserCode }) => isUserCode) ?? frames[0];
}

/** Returns null for a truncated report. */
function explainReport({ node, at, stacks }: RaceReport): FindingCase | null {
  const [later, earlier] = stacks.map(
    (stack): LoggedAccess => ({ kind: stack.kind, line: selectFrame(stack)?.line ?? null }),
  );
  if (later === undefined || earlier === undefined) return null;
  const excerpt = stacks.flatMap((stack) => [stack.header, ...(selectFrame(stack)?.text ?? [])]);
  return buildCase({
    headline: phrase("race-logged", { earlier, later }),
    facts: [phrase("race-logged-by", { node })],
    advice: phrase("advice-lock-both-lines"),
    steps: [],
    details: excerpt.map((line) => phrase("detail-output", { stream: "stderr", line: truncateLine(line) })),
    at,
    node,
  });
}
