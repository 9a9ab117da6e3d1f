/**
 * Reads the few flags of Maelstrom's `test` command that we need. Unknown flags are passed through, since
 * Maelstrom validates them itself.
 */
import { resolve } from "node:path";
import { flagValue } from "@gossip-glomers/trace";

/** Workloads that end with a recovery period and final reads (MAELSTROM.md 2.5). */
const WITH_FINAL_PHASE: ReadonlySet<string> = new Set([
  "broadcast",
  "g-set",
  "g-counter",
  "pn-counter",
  "kafka",
]);
const RECOVERY_SECONDS = 10;
const DEFAULT_TIME_LIMIT_SECONDS = 60;

export interface CommandLine {
  /** The arguments between `test` and `--`. */
  readonly flags: readonly string[];
  /** The arguments after `--`, which go to the node's program. */
  readonly rest: readonly string[];
}

/** The expected length of a test's phases. */
export interface Duration {
  readonly mainSeconds: number;
  readonly recoverySeconds: number;
}

export function parseDuration({ flags }: CommandLine): Duration {
  const limit = Number(flagValue(flags, ["--time-limit"]) ?? DEFAULT_TIME_LIMIT_SECONDS);
  const workload = flagValue(flags, ["-w", "--workload"]) ?? "lin-kv";
  return {
    mainSeconds: Number.isFinite(limit) ? limit : DEFAULT_TIME_LIMIT_SECONDS,
    recoverySeconds: WITH_FINAL_PHASE.has(workload) ? RECOVERY_SECONDS : 0,
  };
}

/**
 * Builds the launcher's arguments. Paths are made absolute, because Maelstrom may run in another directory.
 *
 * @param bin - the program's canonical path, which replaces the value of `--bin`
 */
export function launcherArguments(line: CommandLine, bin: string, directory: string): readonly string[] {
  const rewriters: Readonly<Record<string, (value: string) => string>> = {
    "--bin": () => bin,
    "--nodes-file": (value) => resolve(directory, value),
  };
  const flags = line.flags.map((argument, index) => {
    const [, name = "", value = ""] = /^(--[\w-]+)=(.*)$/s.exec(argument) ?? [];
    if (name in rewriters) return `${name}=${rewriters[name]?.(value)}`;
    return rewriters[line.flags[index - 1] ?? ""]?.(argument) ?? argument;
  });
  return ["test", ...flags, ...(line.rest.length === 0 ? [] : ["--", ...line.rest])];
}
