/**
 * `bin.ts LANGUAGE [--fix]` lints the code that Biome cannot. It runs in the repository's root.
 *
 * The checks of a missing tool are skipped, unless REQUIRE_LINTERS is set.
 */
import { parseArgs } from "node:util";
import { lintGo } from "./go.ts";
import { lintPython } from "./python.ts";
import { lintRuby } from "./ruby.ts";
import { lintRust } from "./rust.ts";
import { LintSession } from "./session.ts";
import { lintWorkflows } from "./workflows.ts";

const LINTERS: Readonly<Record<string, (session: LintSession) => void>> = {
  go: lintGo,
  python: lintPython,
  ruby: lintRuby,
  rust: lintRust,
  workflows: lintWorkflows,
};

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { fix: { type: "boolean", default: false } },
});
const lint = LINTERS[positionals[0] ?? ""];
if (lint === undefined) throw new Error(`Name one of ${Object.keys(LINTERS).join(", ")}.`);

const options = { fixes: values.fix, requiresTools: process.env.REQUIRE_LINTERS !== undefined };
using session = new LintSession(options, (text) => process.stdout.write(text));
lint(session);
if (session.hasFailed) process.exitCode = 1;
