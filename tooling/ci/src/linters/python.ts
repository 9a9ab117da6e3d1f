import { type LintSession, TEMPLATES, writeEmptyNodes } from "./session.ts";

const INSTALL = "micromamba install -c conda-forge --file .ci/python-linters.txt";
const PACKAGE = "tooling/tester/languages/python";
const FIXTURES = ["tooling/tester/core/simulator/test/fixtures", "tooling/tester/cli/test/fixtures"];

/** Checks our Python with Ruff, and the runner also with mypy. Neither keeps a cache. */
export function lintPython(session: LintSession): void {
  if (session.hasTool("ruff", INSTALL)) {
    checkAndFormat(session, [PACKAGE]);
    writeEmptyNodes("python", `${session.scratch}/%.py`);
    // The templates get Ruff's defaults, as in a learner's folder.
    const nodes = [
      `${TEMPLATES}/python`,
      `${TEMPLATES}/debug`,
      session.scratch,
      "tooling/tester/cli/bench/nodes",
    ];
    checkAndFormat(session, ["--isolated", ...nodes]);
    // Tests cite the lines of these nodes, so they keep their format.
    runRuff(session, "check", ["--isolated", ...FIXTURES]);
  }
  if (session.hasTool("mypy", INSTALL)) session.run("mypy", ["--cache-dir", "/dev/null"], { cwd: PACKAGE });
}

function checkAndFormat(session: LintSession, args: readonly string[]): void {
  const { fixes } = session.options;
  runRuff(session, "check", fixes ? ["--fix", ...args] : args);
  runRuff(session, "format", fixes ? args : ["--check", ...args]);
}

function runRuff(session: LintSession, command: string, args: readonly string[]): void {
  session.run("ruff", [command, "--no-cache", "--quiet", ...args]);
}
