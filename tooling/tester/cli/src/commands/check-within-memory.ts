/**
 * Reports a history that does not fit in memory with a one-line error, like any other bad input.
 *
 * We reject a history before parsing if it is certainly too large. If all remaining histories certainly fit,
 * this process checks them. Otherwise a child process checks them, and we also reject any history that makes
 * the child run out of memory.
 */
import { resolve } from "node:path";
import { OptionError } from "@gossip-glomers/engine/data";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { type Admission, admitHistory, createRefusal } from "@gossip-glomers/runner/memory/admit-history";
import type { MemoryLimits } from "@gossip-glomers/runner/memory/limits";
import { isPipe } from "@gossip-glomers/runner/memory/measure-history";
import { stopGuardingMemory } from "@gossip-glomers/runner/memory/memory-guard";
import { findRunsOrHistories } from "@gossip-glomers/runner/store/find-runs";
import { setPipeContent } from "@gossip-glomers/trace/store";
import type { Context } from "../terminal/context.ts";
import type { ExitCode } from "../terminal/exit-code.ts";
import { type CheckOptions, checkCommand } from "./check-runs.ts";

export async function checkWithinMemory(
  options: CheckOptions,
  context: Context,
  limits: MemoryLimits,
): Promise<ExitCode> {
  const { directory, output } = context;
  // Turn off the memory guard, which would end the whole command while this process holds a large pipe's
  // text.
  stopGuardingMemory();
  const admissions = await admitHistories(options.paths, directory, limits);
  // Each time the child runs out of memory, refuse the history that it was checking, and start again.
  for (;;) {
    const refusals = new Map<string, string>();
    const pipes = new Map<string, Buffer[]>();
    for (const [path, admission] of admissions) {
      if (admission.kind === "refused") {
        refusals.set(path, `${displayPath(path, directory)} is too large: ${admission.reason}`);
        // Register a refused pipe as empty. The child cannot open this process's pipes, but must find the
        // path in order to report the refusal.
        if (isPipe(path)) pipes.set(path, []);
      } else if (admission.chunks !== null) {
        pipes.set(path, admission.chunks);
      }
    }
    if (![...admissions.values()].some(({ kind }) => kind === "uncertain")) {
      for (const [path, chunks] of pipes) setPipeContent(path, Buffer.concat(chunks.splice(0)));
      return checkCommand(options, context, (path) => refusals.get(path) ?? null);
    }

    const { colours, columns } = output;
    const task = { options, colours, columns, refusals: [...refusals], pipePaths: [...pipes.keys()] };
    const { checkInChild } = await import("./check-in-child.ts");
    const outcome = await checkInChild(task, [...pipes.values()], limits, context);
    if (outcome.kind === "finished") return outcome.code;
    const { path, limit } = outcome;
    const refusal = createRefusal("checking it used up", limit);
    if (path === null || refusals.has(path))
      throw new OptionError(`The input is too large: ${refusal.reason}`);
    admissions.set(path, refusal);
  }
}

/**
 * Estimates whether each history fits in memory. Skips unreadable ones, which the check itself reports later,
 * with advice.
 */
export async function admitHistories(
  paths: readonly string[],
  directory: string,
  limits: MemoryLimits,
): Promise<Map<string, Admission>> {
  const admissions = new Map<string, Admission>();
  let { reservedBytes } = limits.process;
  for (const path of new Set(paths.flatMap((path) => listHistories(resolve(directory, path))))) {
    const remaining = { ...limits, process: { ...limits.process, reservedBytes } };
    const admission = await admitHistory(path, remaining).catch(() => null);
    if (admission === null) continue;
    admissions.set(path, admission);
    if (admission.kind === "refused") continue;
    // A pipe's text stays in memory until the end, and joining its chunks needs a second copy.
    for (const chunk of admission.chunks ?? []) reservedBytes += 2 * chunk.length;
  }
  return admissions;
}

function listHistories(path: string): readonly string[] {
  try {
    return findRunsOrHistories(path);
  } catch {
    return [];
  }
}
