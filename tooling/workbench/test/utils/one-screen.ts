/** Runs a command on a fixture, and returns its screen as a terminal shows it. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/config/create-project";
import { fixture, glomers } from "./glomers.ts";

/** A listing is as long as its handler. All else fits a terminal of 35 rows, with the lines of `--watch`. */
export const MAX_ROWS = 32;

export function omitListing(out: string): string {
  return out.replace(/^( {2}In .*:\n)? {2}n\d+ (handles message|runs at) .*\n(.+\n)*/m, "");
}

export async function run(command: string, program: string, ...programArgs: readonly string[]) {
  const folder = createProject({});
  // Steps name their lines by a path from here, and a user's is short.
  copyFileSync(fixture(program), join(folder, program));
  const args = [...command.split(" "), "--module", program, "--seed", "1", "--", ...programArgs];
  const piped = await glomers(folder, ...args);
  // A pipe gets the verdict ahead of the screen. A terminal has it in its status, which the screen replaces.
  const out = piped.out.replace(/^ {2}\w+ +✗ .*\n/m, "");
  return { folder, out, rows: omitListing(out).trimEnd().split("\n"), prose: out.replace(/\s+/g, " ") };
}
