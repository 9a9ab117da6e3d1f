/** Helpers for tests that give `simulate` a module in a user's project. */
import { rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, inject, onTestFinished } from "vitest";
import type { AnyWorkload, SimulateOptions } from "../../src/simulate/api.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import { installLibraries, readStoredText } from "./glomers.ts";

/** Creates a project in which the libraries are installed, and the CLI's package stands in for `glomers`. */
export function createLibraryProject(files: Readonly<Record<string, string>>): string {
  const folder = createProject({ "package.json": { type: "module" }, ...files });
  installLibraries(folder);
  symlinkSync(inject("cliFolder"), join(folder, "node_modules/glomers"));
  return folder;
}

/** Returns the source of an echo server whose handler runs `statements` before it replies. */
export function writeEchoServer(statements: string, preamble = ""): string {
  return `import { echo } from "@gossip-glomers/protocol";
${preamble}
export function server(node) {
  node.serve(echo, {
    async echo(request) {
      ${statements}
      return { echo: request.echo };
    },
  });
}`;
}

/** Simulates a module's first seed, and returns its verdict and its `history.edn`. */
export async function simulateForHistory(
  module: string | URL,
  options: SimulateOptions<AnyWorkload>,
): Promise<{ readonly isValid: boolean; readonly history: string }> {
  // Only a failure stores its run, so the callback fails a valid one.
  const passed = new Error("passed");
  const error = await simulate(module, options, () => Promise.reject(passed)).then(
    () => expect.unreachable(),
    (thrown: Error) => thrown,
  );
  const [command, folder = ""] = splitShellWords(error.message.split("\n").at(-1) ?? "").slice(-2);
  if (command !== "open") throw error;
  onTestFinished(() => rmSync(join(folder, "../.."), { recursive: true }));
  return { isValid: error === passed, history: readStoredText(join(folder, "history.edn")) };
}
