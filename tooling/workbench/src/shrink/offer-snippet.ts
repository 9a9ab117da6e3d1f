/** Stores a shrunk failure of a `server` module as a test for the project's own test runner. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { displayPath } from "../files.ts";
import { readTools } from "../program/find/package-manifest.ts";
import type { StoredRun } from "../run/run-and-store.ts";
import { renderSnippet, type SnippetImports } from "./simulate-snippet.ts";

/** A text file, so that no test runner, linter or compiler picks it up from the store. */
const SNIPPET_FILE = "test.txt";

/** Returns the line that offers the test, or no line if the program is not a `server` module. */
export function offerSnippet(run: StoredRun, title: string, directory: string): readonly string[] {
  if (run.subject.kind !== "guest" || run.subject.runtime.isServer !== true) return [];
  const file = join(run.folder, SNIPPET_FILE);
  writeFileSync(file, renderSnippet(run, title, chooseImports(readManifest(directory))));
  return [`To keep the test, paste this into a test file: ${displayPath(file, directory)}`];
}

function chooseImports(manifest: string): SnippetImports {
  const { packages, scripts } = readTools(manifest);
  const cli = packages.includes("@gossip-glomers/workbench") ? "@gossip-glomers/workbench" : "glomers";
  if (packages.includes("vitest")) return { cli, runner: "vitest" };
  if (packages.includes("jest")) return { cli, runner: "@jest/globals" };
  const usesNodeTest = scripts.some((script) => script.split(" ").includes("--test"));
  // A project without a test runner gets the one that the manual uses.
  return { cli, runner: usesNodeTest ? "node:test" : "vitest" };
}

function readManifest(directory: string): string {
  try {
    return readFileSync(join(directory, "package.json"), "utf8");
  } catch {
    return "";
  }
}
