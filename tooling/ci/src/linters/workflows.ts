import { readFileSync } from "node:fs";
import { type LintSession, listFiles } from "./session.ts";

const INSTALL = "micromamba install -c conda-forge --file .ci/workflow-linters.txt";
const SHELL_SHEBANG = /^#!.*\b(ba)?sh\b/;

/** Lints the workflows with actionlint, which passes their steps to ShellCheck, and the scripts with ShellCheck. */
export function lintWorkflows(session: LintSession): void {
  if (session.hasTool("actionlint", INSTALL)) {
    // GitHub supports `queue: max` in `concurrency`, but actionlint does not yet.
    const ignored = 'unexpected key "queue" for "concurrency" section';
    session.run("actionlint", ["-ignore", ignored, ...listFiles(".github/workflows/*.yml")]);
  }
  if (session.hasTool("shellcheck", INSTALL)) {
    const files = listFiles(".ci", ".github", "glomers", "tooling/tester/cli/test/fixtures");
    session.run("shellcheck", ["--external-sources", ...files.filter(isShellScript)]);
  }
}

function isShellScript(file: string): boolean {
  return file.endsWith(".sh") || SHELL_SHEBANG.test(readFileSync(file, "utf8"));
}
