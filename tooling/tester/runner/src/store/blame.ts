/** Decides which node a finding blames, from the reasons and steps of its explanation. */
import type { Finding, Phrase } from "@gossip-glomers/diagnostics";
import { type JudgedRun, shellQuote } from "@gossip-glomers/engine/data";
import { parseStoredFlag } from "@gossip-glomers/engine/stored";
import { isFile } from "@gossip-glomers/trace/store";
import { getCliName } from "../cli-name.ts";
import { splitAtTerminator } from "../split-arguments.ts";

/**
 * Returns the node that the first finding blames, or null.
 *
 * A wrong reply often only exposes another node's mistake. We therefore look at the explanation's reasons
 * (`phrases.because`) first, and take the first `node` param that we find.
 */
export function findBlamedNode([finding]: readonly Finding[], nodes: readonly string[]): string | null {
  if (finding === undefined) return null;
  const { steps, phrases } = finding.story;
  const subjects = phrases.because.map(findSubject);
  const step =
    steps.find(({ isRootCause }) => isRootCause === true) ?? steps.find(({ isWrong }) => isWrong === true);
  // If the step is a message sent to `finding.node`, blame that receiver. It mishandled a correct message.
  const isReceiverAtFault = step?.arrives !== undefined && step.to !== undefined && step.to === finding.node;
  // Never blame a service. If a service sent the message, blame the receiving node instead.
  const suspects = [...subjects, isReceiverAtFault ? step.to : undefined, step?.node, step?.to, finding.node];
  return suspects.find((name) => name !== undefined && nodes.includes(name)) ?? null;
}

function findSubject({ params }: Phrase): string | undefined {
  const hasNode = typeof params === "object" && params !== null && "node" in params;
  return hasNode && typeof params.node === "string" ? params.node : undefined;
}

/**
 * Returns the `glomers debug` command that reports suggest for a failing run. Returns null if no node is
 * blamed, or if the node cannot be replayed.
 */
export function debugCommandFor(folder: string, judged: JudgedRun): string | null {
  const { header, findings, workloadFile = null } = judged;
  const isFailure = findings[0]?.severity === "error";
  if (!isFailure || findBlamedNode(findings, header.nodes) === null || !canReplayNode(judged)) return null;
  const args = workloadFile === null ? [folder] : ["-w", workloadFile, folder];
  return `${getCliName()} debug ${args.map(shellQuote).join(" ")}`;
}

/** A replay needs the node's messages, and its program as a process, which virtual time does not have. */
function canReplayNode({ header, run, again, maelstromArguments }: JudgedRun): boolean {
  if (header.clock === "virtual" || !run.events.some(({ kind }) => kind === "send")) return false;
  if (again !== null) return true;
  // Maelstrom's runs often come from another machine, or lack the log that names the program.
  const [testArguments] = splitAtTerminator(maelstromArguments ?? []);
  const program = parseStoredFlag(testArguments, ["--bin"], (text) => text);
  return program !== null && isFile(program);
}

/**
 * Returns the first finding that blames `node`. A finding can group several cases, such as ten duplicate ids.
 * If only a later case blames the node, returns a copy of the finding that describes that case.
 */
export function findFindingFor(
  node: string,
  findings: readonly Finding[],
  nodes: readonly string[],
): Finding | null {
  for (const finding of findings) {
    if (findBlamedNode([finding], nodes) === node) return finding;
    const { node: firstCaseNode, ...findingWithoutNode } = finding;
    for (const otherCase of finding.story.others) {
      // `finding.node` applies only to the first case. For the other cases, use the node that sent the wrong
      // reply.
      const caseNode = firstCaseNode && otherCase.steps.find(({ isWrong }) => isWrong === true)?.node;
      const { headline, label, because } = otherCase.phrases;
      const phrases = { ...finding.story.phrases, headline: headline === null ? label : headline, because };
      const story = { ...finding.story, ...otherCase, phrases };
      const variant = { ...findingWithoutNode, ...(caseNode && { node: caseNode }), story };
      if (findBlamedNode([variant], nodes) === node) return variant;
    }
  }
  return null;
}
