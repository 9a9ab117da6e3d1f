/** Runs a command on a fixture, and returns its screen as a terminal shows it. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { fixture, glomers } from "./glomers.ts";

/**
 * A report must fit a 35-row terminal, together with the `--watch` lines. The code listing does not count,
 * because its length depends on the handler.
 */
export const MAX_ROWS = 32;

export function omitListing(out: string): string {
  return out.replace(/^( {2}In .*:\n)? {2}n\d+ (handles message|runs at) .*\n(.+\n)*/m, "");
}

export async function run(command: string, program: string, ...programArgs: readonly string[]) {
  const folder = createProject({});
  // Copy the fixture here, so that the report's relative paths are as short as a user's would be.
  copyFileSync(fixture(program), join(folder, program));
  const args = [...command.split(" "), "--module", program, "--seed", "1", "--", ...programArgs];
  const piped = await glomers(folder, ...args);
  // Remove the early verdict line of piped output. A terminal shows that verdict in a status line, and the
  // report overwrites it.
  const out = piped.out.replace(/^ {2}\w+ +✗ .*\n/m, "");
  return { folder, out, rows: omitListing(out).trimEnd().split("\n"), prose: out.replace(/\s+/g, " ") };
}
