/** The command that starts this copy of `glomers`. Every command that we suggest begins with it. */
import { findRepeatSubcommand, shellQuote } from "@gossip-glomers/engine/data";
import { splitQuotedCommand } from "@gossip-glomers/trace";

let cliName = "glomers";

export function getCliName(): string {
  return cliName;
}

/** Called once, at startup. */
export function setCliName(name: string): void {
  cliName = name;
}

/**
 * Rewrites a run's stored command to use this copy of `glomers`. The original copy may be too old for the
 * options that we add.
 */
export function startWithThisCopy(command: string): string {
  const words = splitQuotedCommand(command);
  const subcommand = findRepeatSubcommand(words);
  if (subcommand < 0) return command;
  return [cliName, ...words.slice(subcommand).map(shellQuote)].join(" ");
}
