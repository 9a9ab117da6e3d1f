/**
 * Implements `challenges --changed`: skips the parts that passed before and have not changed since. It builds
 * nothing.
 */
import { resolve } from "node:path";
import { DiskCache } from "@gossip-glomers/programs/inputs/disk-cache";
import { snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import { printChoice, toResultProgram } from "../../program/describe-program.ts";
import type { Context } from "../../terminal/context.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { listUnchangedParts } from "../passed-parts.ts";
import { listAssignments, type ProgramTable } from "./assign-programs.ts";

/** Reports the unchanged parts as passed, and returns the rest of the table. */
export async function skipUnchanged(
  table: ProgramTable,
  options: ChallengesOptions,
  context: Context,
): Promise<ProgramTable> {
  // Skip nothing if there are custom test options, because passes are stored only for the default options.
  if (options.testArguments.length > 0) return table;
  const store = resolve(context.directory, options.store);
  const disk = new DiskCache();
  const remaining = new Map(table);
  for (const { program, parts } of listAssignments(table)) {
    const inputs = await snapshotInputs(program.subject, store, context, disk);
    const unchangedIds = inputs === null ? [] : listUnchangedParts(inputs);
    for (const part of parts.filter(({ id }) => unchangedIds.includes(id))) {
      remaining.delete(part);
      context.results?.setProgram(toResultProgram(program.subject, program.origin));
      const test = { name: part.id, findings: [], page: null, store: null, again: null };
      context.results?.add(() => ({ ...test, verdict: "passed", unchanged: true }), 0);
    }
  }
  const ids = [...table.keys()].filter((part) => !remaining.has(part)).map(({ id }) => id);
  if (ids.length > 0) printChoice(`Passed before, and unchanged: ${ids.join(" ")}`, context);
  return remaining;
}
