/**
 * Nodes run in a copy of the user's folder, and that copy may omit files. If a node then crashes, it may have
 * needed one of them, so we stop with an error instead of giving a verdict.
 */
import { basename } from "node:path";
import { findLoggedError } from "@gossip-glomers/diagnostics";
import { getStatus, hasFailed, OptionError, type RunOutcome } from "@gossip-glomers/engine";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import { describeOmissions } from "@gossip-glomers/programs/copy/omissions";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { bodyField } from "@gossip-glomers/trace";

/** Maelstrom's error code for a handler that has thrown. */
const CRASH_ERROR_CODE = 13;

const ADVICE =
  "Move what is left out to another place, or give the program a smaller folder of its own. " +
  "If the nodes need a subfolder that you move, leave a symbolic link to it.";

const ADVICE_FOR_PROCESSES =
  'To run the nodes in the folder itself, start them with env, as in --bin "env python3 node.py".';

export class CrashInIncompleteCopy extends OptionError {
  /** The error that the node reported, if any. */
  readonly nodeError: string | null;

  constructor(message: string, nodeError: string | null) {
    super(message);
    this.nodeError = nodeError;
  }
}

interface Circumstances {
  /** Undefined if the nodes did not run in a copy. */
  readonly copy: CopyPlan | undefined;
  readonly areProcesses: boolean;
  readonly signal: AbortSignal | undefined;
}

/** @throws {CrashInIncompleteCopy} if the copy omits something, and that may have made a node crash */
export function refuseCrashInIncompleteCopy(outcome: RunOutcome, circumstances: Circumstances): void {
  const { copy, areProcesses, signal } = circumstances;
  const omissions = describeOmissions(copy);
  if (copy === undefined || omissions === null || !hasFailed(getStatus(outcome))) return;
  const nodeError = findNodeError(outcome);
  // Ignore a failed setup after an interruption, because the interruption may have caused it.
  const hasSetupFailed = outcome.kind === "crashed" && outcome.hasSetupFailed === true && !signal?.aborted;
  // Also count an error that names an omitted file. Most libraries catch a handler's exception, so the node
  // reports it and keeps running.
  const namesOmission = copy.omitted.values().some((path) => containsName(nodeError ?? "", basename(path)));
  if (findExitedNode(outcome) === undefined && !hasSetupFailed && !namesOmission) return;

  const lines = [
    "A node crashed, perhaps because it needs a file that is left out. So this run has no verdict.",
    ...(nodeError === null ? [] : [`The node's error: ${nodeError}`]),
    `${omissions}.`,
    areProcesses ? `${ADVICE} ${ADVICE_FOR_PROCESSES}` : ADVICE,
  ];
  throw new CrashInIncompleteCopy(lines.map(escapeControls).join("\n"), nodeError);
}

function containsName(text: string, name: string): boolean {
  return text.includes(name) && new RegExp(`(?<!\\w)${RegExp.escape(name)}(?!\\w)`).test(text);
}

/** Returns the error that the first node to exit logged. If none exited, returns any node's logged or replied error. */
export function findNodeError(outcome: RunOutcome): string | null {
  const exited = findExitedNode(outcome);
  const lines: string[] = [];
  for (const event of outcome.events) {
    if (event.kind === "log" && (exited === undefined || event.node === exited)) lines.push(event.line);
  }
  return findLoggedError(lines)?.message ?? (exited === undefined ? findCrashReply(outcome) : null);
}

function findCrashReply({ events }: RunOutcome): string | null {
  const sends = events.filter((event) => event.kind === "send");
  const reply = sends.find((send) => bodyField(send, "code") === CRASH_ERROR_CODE);
  const text = reply && bodyField(reply, "text");
  return typeof text === "string" ? text : null;
}

function findExitedNode({ events }: RunOutcome): string | undefined {
  const faults = events.filter((event) => event.kind === "fault");
  return faults.find(({ fault }) => fault.fault === "exited")?.node;
}
