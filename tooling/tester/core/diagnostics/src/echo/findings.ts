/** Explains echoes with the wrong text, and echo requests that a node refused. */

import type { CompletedCall, EchoAnalysis } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { findReplyingNode, listOperationMessageIds } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { describeErrorOutcome } from "../replies/failed-operation.ts";
import { focusStep, readEcho } from "../steps/focus.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";

export function explainEcho(run: Run, { wrong }: EchoAnalysis): readonly Finding[] {
  const mismatches = wrong.filter(({ completion }) => completion.type === "ok");
  const refusals = wrong.filter(({ completion }) => completion.type === "fail");
  const mismatchCases = mismatches.map((call) => () => buildMismatchCase(run, call));
  const refusalCases = refusals.map((call) => () => buildRefusalCase(run, call));
  return [
    ...buildFindings(run, "echo-mismatch", "error", mismatchCases),
    ...buildFindings(run, "echo-refused", "error", refusalCases),
  ];
}

function buildMismatchCase(run: Run, call: CompletedCall): FindingCase {
  const { invocation, completion } = call;
  const node = findReplyingNode(run, completion);
  const echo = readEcho(run, completion);
  const wrongReply = replyStep(run, completion, { isWrong: true, isRootCause: true });
  return buildCase({
    headline: phrase("echo-mismatch", { node, text: historyValue(invocation.value), echo }),
    steps: [requestStep(run, completion), focusStep(run, wrongReply, { on: "echo" })],
    ...locateCall(run, call),
  });
}

function buildRefusalCase(run: Run, call: CompletedCall): FindingCase {
  const { invocation, completion } = call;
  const refusalCase = buildCase({
    headline: phrase("echo-refused", {
      node: findReplyingNode(run, completion),
      text: historyValue(invocation.value),
    }),
    steps: [requestStep(run, completion), replyStep(run, completion, { isWrong: true, isRootCause: true })],
    ...locateCall(run, call),
  });
  const refusal = describeErrorOutcome(run, completion);
  return { ...refusalCase, because: [phrase("error-is-not-an-echo", { refusal })] };
}

/** Returns the fields that link a case to its operation and messages. */
function locateCall(
  run: Run,
  { invocation, completion }: CompletedCall,
): Pick<CaseDraft, "at" | "operations" | "messages"> {
  const operations = [invocation.index, completion.index];
  const messages = operations.flatMap((index) => listOperationMessageIds(run, index));
  return { at: completion.time, operations, messages };
}
