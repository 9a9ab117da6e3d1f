/**
 * Collects a command's test results, and writes them in the requested formats when the command ends.
 *
 * The reporter is created outside the command, so that it writes a result no matter how the command ends.
 */
import { lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import {
  type CommandResult,
  describeError,
  describeMessage,
  type ReportedTest,
  type ResultProgram,
  type ResultVerdict,
  renderAnnotations,
  renderJunit,
  renderResultJson,
  type TestResult,
} from "@gossip-glomers/report/terminal";
import { createLocationResolver } from "@gossip-glomers/runner/result/locate";
import type { Context } from "../terminal/context.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { NO_RESULT_YET, type ResultRequest } from "./options.ts";

/** With these options there is no final result to report. */
const INCOMPATIBLE_FLAGS: readonly string[] = ["--watch", "--list", "--hint", "--save"];

type Surroundings = Pick<Context, "output" | "directory" | "env" | "interruption">;

export class ResultReporter {
  readonly #request: ResultRequest;
  readonly #surroundings: Surroundings;
  readonly #tests: ReportedTest[] = [];
  readonly #startedAt = performance.now();
  #lastAddedAt = this.#startedAt;
  #program: ResultProgram | null = null;
  #isFinished = false;

  constructor(request: ResultRequest, surroundings: Surroundings) {
    this.#request = request;
    this.#surroundings = surroundings;
  }

  /**
   * Checks up front that the result can be written, to avoid wasting a long run.
   * @throws {OptionError} if it cannot
   */
  validate(): void {
    const { isJson, junitFile, argv } = this.#request;
    const flag = INCOMPATIBLE_FLAGS.find((candidate) =>
      argv.some((word) => word.split("=")[0] === candidate),
    );
    if (flag !== undefined && (isJson || junitFile !== null)) {
      throw new OptionError(`Expected ${flag} or ${isJson ? "--json" : "--junit"}, not both`);
    }
    // A killed process writes no result, so replace the previous one now with an entry that says so.
    const killed = describeUnfinished(NO_RESULT_YET);
    const problem = this.#writeJunit(this.#buildResult(exitCode.unknown, [killed]));
    if (problem !== null) throw new OptionError(problem);
  }

  get isJson(): boolean {
    return this.#request.isJson;
  }

  /** Sets the program to report for all subsequently added tests. */
  setProgram(program: ResultProgram | null): void {
    this.#program = program;
  }

  /**
   * @param describe - is called only if a format was asked for, because explaining a run takes time
   * @param tookMs - by default, the time since the previous test was added
   */
  add(describe: () => TestResult, tookMs: number = performance.now() - this.#lastAddedAt): void {
    const { isJson, junitFile } = this.#request;
    if (isJson || junitFile !== null || this.#annotates)
      this.#tests.push({ ...describe(), program: this.#program, seconds: toSeconds(tookMs) });
    this.#lastAddedAt = performance.now();
  }

  /** Records why the command could not do its work. */
  addError(message: string): void {
    const resolveLocation = createLocationResolver(this.#program?.name ?? ".", this.#surroundings.directory);
    const findings = [describeError(message, resolveLocation)];
    this.add(() => ({ name: "setup", verdict: "error", findings, page: null, store: null, again: null }));
  }

  /** Only the first call has an effect. */
  finish(code: number): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    const { output, directory, env } = this.#surroundings;
    const result = this.#buildResult(code, this.#listTests(code));
    const problem = this.#writeJunit(result);
    if (problem !== null && code !== exitCode.badArguments) output.printError(problem);
    if (this.#annotates) {
      const toRepositoryPath = (file: string): string =>
        relative(env.GITHUB_WORKSPACE ?? directory, resolve(directory, file));
      // Write annotations to stderr, because scripts may parse stdout. GitHub Actions reads annotations from
      // both streams.
      for (const line of renderAnnotations(result, toRepositoryPath)) output.printWorkflowCommand(line);
    }
    if (this.isJson) output.print(renderResultJson(result));
  }

  get #annotates(): boolean {
    return this.#surroundings.env.GITHUB_ACTIONS === "true";
  }

  /**
   * Dashboards read only the list of tests. If the command failed although every test passed, we therefore
   * add a test that gives the reason.
   */
  #listTests(code: number): readonly ReportedTest[] {
    const tests = this.#tests;
    if (code === exitCode.valid || tests.some(({ verdict }) => verdict !== "passed")) return tests;
    const { cause } = this.#surroundings.interruption;
    const reason = cause === null ? `exited with code ${code}` : `was ${cause.reason}`;
    return [...tests, describeUnfinished(`The command ${reason}.`)];
  }

  #buildResult(code: number, tests: readonly ReportedTest[]): CommandResult {
    const { command } = this.#request;
    const seconds = toSeconds(performance.now() - this.#startedAt);
    return { command, verdict: findVerdict(code, tests), exitCode: code, seconds, tests };
  }

  /** Returns why the file could not be written, or null. */
  #writeJunit(result: CommandResult): string | null {
    const { junitFile } = this.#request;
    if (junitFile === null) return null;
    const path = resolve(this.#surroundings.directory, junitFile);
    const text = renderJunit(result, this.#surroundings.env.JENKINS_URL ? "jenkins" : "common");
    try {
      mkdirSync(dirname(path), { recursive: true });
      // A pipe or `/dev/stdout` cannot be overwritten, so it must receive only the final result.
      const isRegularFile = lstatSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
      writeFileSync(path, this.#isFinished || isRegularFile ? text : "");
      return null;
    } catch (error) {
      return `--junit ${junitFile} cannot be written: ${error instanceof Error ? error.message : error}`;
    }
  }
}

function describeUnfinished(message: string): ReportedTest {
  return {
    name: "setup",
    verdict: "unknown",
    findings: [describeMessage("cannot-run", message)],
    page: null,
    store: null,
    again: null,
    program: null,
    seconds: 0,
  };
}

function toSeconds(ms: number): number {
  return Math.round(ms) / 1000;
}

function findVerdict(code: number, tests: readonly TestResult[]): ResultVerdict {
  if (code === exitCode.valid) return "passed";
  const verdicts = new Set(tests.map(({ verdict }) => verdict));
  if (verdicts.has("error")) return "error";
  return verdicts.has("failed") ? "failed" : "unknown";
}
