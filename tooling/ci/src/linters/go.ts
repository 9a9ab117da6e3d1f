import { cpSync, globSync } from "node:fs";
import { join } from "node:path";
import { type LintSession, listFiles, TEMPLATES, writeEmptyNodes } from "./session.ts";

const PACKAGE = "tooling/tester/languages/go";

/**
 * Checks all our Go with gofmt, and the instrumenter and the templates also with go vet. Many of the other
 * programs are wrong on purpose. It needs the build of the Go package.
 */
export function lintGo(session: LintSession): void {
  if (!session.hasTool("go", "https://go.dev/dl/")) return;

  const module = join(session.scratch, "node");
  cpSync(`${TEMPLATES}/go`, module, { recursive: true });
  writeEmptyNodes("go", `${module}/empty-%/main.go`);
  // main_test.go needs a node beside it.
  cpSync(`${module}/echo/main.go`, `${module}/main.go`);

  const files = listFiles("*.go");
  if (session.options.fixes) session.run("gofmt", ["-w", ...files]);
  session.run("gofmt", ["-d", ...files, ...globSync(`${module}/empty-*`)], { failsOnOutput: true });

  session.run("go", ["vet", "./...", "github.com/jepsen-io/maelstrom/demo/go"], { cwd: module });
  session.run("go", ["vet", ...globSync(`${PACKAGE}/src/instrumenter/instrument/*.go`)]);
  session.run(process.execPath, [`${PACKAGE}/scripts/vet-overlay.ts`]);
}
