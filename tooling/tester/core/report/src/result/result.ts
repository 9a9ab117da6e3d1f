/**
 * The result of `test`, `challenges` or `sweep`, for programs: as JSON, as JUnit XML, and as annotations.
 *
 * The JSON is this type verbatim, and docs/reference/ci.md documents it. Fields may be added, but never
 * changed.
 */
import type { SourceLocation } from "@gossip-glomers/trace";

/** `error` means that nothing could be judged: the options are bad, or the program does not compile. */
export type ResultVerdict = "passed" | "failed" | "unknown" | "error";

export interface CommandResult {
  readonly command: string;
  readonly verdict: ResultVerdict;
  readonly exitCode: number;
  /** Wall time. */
  readonly seconds: number;
  readonly tests: readonly ReportedTest[];
}

export interface ReportedTest extends TestResult {
  /** Null if the command failed before it had a program. */
  readonly program: ResultProgram | null;
  /** Wall time. */
  readonly seconds: number;
}

/** The code under test. */
export interface ResultProgram {
  readonly kind: "bin" | "module";
  /** The value of `--bin` or `--module`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly build: string | null;
  /** Absent if no variable is set. */
  readonly env?: Readonly<Record<string, string>>;
  /** `solutions` are the packages of a workspace, or those that come with glomers. */
  readonly origin: "named" | "configured" | "remembered" | "guessed" | "solutions";
}

/**
 * A run, a challenge, or one cause of a sweep's failures. It is plain data, so a child process can send it.
 */
export interface TestResult {
  readonly name: string;
  readonly verdict: ResultVerdict;
  /** The most important one comes first. */
  readonly findings: readonly ResultFinding[];
  /** See `RunSummary`. */
  readonly busy?: string | undefined;
  /** The path of the HTML report. */
  readonly page: string | null;
  /** The run's folder. */
  readonly store: string | null;
  /** The command that repeats the run. */
  readonly again: string | null;
  /** Set if `--changed` reused a stored pass instead of running the test. */
  readonly unchanged?: true;
  /** The figures of the run, such as `msgs/op`. Absent if there was no run. */
  readonly measures?: { readonly [name: string]: number | null };
  /** The condition of its task that a failed part broke. Absent if the run does not show which one. */
  readonly condition?: { readonly id: string; readonly text: string };
  /** Absent unless a run of a challenge has moved from virtual to real time. */
  readonly movedRuns?: readonly MovedRun[];
}

export interface MovedRun {
  /** The name of the run, such as `smoke` or `official`. */
  readonly run: string;
  readonly cause: "lack" | "budget" | "crash";
  readonly reason: string;
}

export interface ResultFinding {
  readonly kind: string;
  readonly severity: "error" | "warning";
  readonly headline: string;
  /** Empty if none is known. */
  readonly cause: string;
  /** An existing file, relative to the working directory. Null exactly when `line` is null. */
  readonly file: string | null;
  readonly line: number | null;
  /** The story's steps, in order. */
  readonly steps: readonly string[];
  /** Verbatim evidence, such as a stack trace or a compiler's output. */
  readonly quotes: readonly string[];
}

/** Makes a location relative to the working directory. Returns null if the file does not exist. */
export type ResolveLocation = (location: SourceLocation) => SourceLocation | null;
