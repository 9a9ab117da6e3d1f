/** Decides which node a finding blames, from the reasons and steps of its explanation. */
import type { Finding, Phrase } from "@gossip-glomers/diagnostics";

/**
 * Returns the node that the first finding blames, or null.
 *
 * A wrong reply often only exposes another node's mistake. We therefore look at the explanation's reasons
 * (`phrases.because`) first, and take the first `node` param that we find.
 */
export function findBlamedNode([finding]: readonly Finding[], nodes: readonly string[]): string | null {
  if (finding === undefined) return null;
  const { steps, phrases } = finding.story;
  const namedNodes = phrases.because.map(findNodeParam);
  const step =
    steps.find(({ isRootCause }) => isRootCause === true) ?? steps.find(({ isWrong }) => isWrong === true);
  // If the step is a message sent to `finding.node`, blame that receiver. It mishandled a correct message.
  const isReceiverAtFault = step?.arrives !== undefined && step.to !== undefined && step.to === finding.node;
  // Never blame a service. If a service sent the message, blame the receiving node instead.
  const suspects = [
    ...namedNodes,
    isReceiverAtFault ? step.to : undefined,
    step?.node,
    step?.to,
    finding.node,
  ];
  return suspects.find((name) => name !== undefined && nodes.includes(name)) ?? null;
}

function findNodeParam({ params }: Phrase): string | undefined {
  const hasNode = typeof params === "object" && params !== null && "node" in params;
  return hasNode && typeof params.node === "string" ? params.node : undefined;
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
