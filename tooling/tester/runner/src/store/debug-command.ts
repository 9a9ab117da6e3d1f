import { type JudgedRun, shellQuote } from "@gossip-glomers/engine/data";
import { parseStoredFlag } from "@gossip-glomers/engine/stored";
import { isFile } from "@gossip-glomers/trace/store";
import { getCliName } from "../cli-name.ts";
import { splitAtTerminator } from "../split-arguments.ts";
import { findBlamedNode } from "./blame.ts";

/**
 * Returns the `glomers debug` command that reports suggest for a failing run. Returns null if no node is
 * blamed, or if the node cannot be replayed.
 */
export function buildDebugCommand(folder: string, judged: JudgedRun): string | null {
  const { header, findings, workloadFile = null } = judged;
  const isFailure = findings[0]?.severity === "error";
  if (!isFailure || findBlamedNode(findings, header.nodes) === null || !canReplayNode(judged)) return null;
  const args = workloadFile === null ? [folder] : ["-w", workloadFile, folder];
  return `${getCliName()} debug ${args.map(shellQuote).join(" ")}`;
}

/**
 * A replay needs the node's messages, and a program that runs as a process. A run in virtual time has no such
 * program.
 */
function canReplayNode({ header, run, again, maelstromArguments }: JudgedRun): boolean {
  if (header.clock === "virtual" || !run.events.some(({ kind }) => kind === "send")) return false;
  if (again !== null) return true;
  // Check that the program exists, because Maelstrom's runs often come from another machine, or lack the log
  // that names the program.
  const [testArguments] = splitAtTerminator(maelstromArguments ?? []);
  const program = parseStoredFlag(testArguments, ["--bin"], (text) => text);
  return program !== null && isFile(program);
}
