/** Explains wrong and refused echoes. */

import { bodyField, type CompletedCall, type EchoAnalysis, echoOf, type Run } from "@gossip-glomers/checkers";
import { type Datum, printEdn, printExactJson } from "@gossip-glomers/history";
import { describeErrorOutcome } from "../answers/failed-operation.ts";
import { operationMessageIds } from "../evidence/operations.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { claimSteps } from "../steps/claim-steps.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { firstWords } from "../wording/excerpts.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { whyWrong } from "./why-wrong.ts";

/** Fewer wrong echoes may have a habit in common by chance. */
const ENOUGH = 3;

export function explainEcho(run: Run, { wrong }: EchoAnalysis): readonly Finding[] {
  const anomalies = (type: string) =>
    wrong
      .filter(({ completion }) => completion.type === type)
      .map((one) => () => anomalyOf(run, one, wrong.length >= ENOUGH));
  return [
    ...buildFindings(run, "echo-mismatch", "error", anomalies("ok")),
    ...buildFindings(run, "echo-refused", "error", anomalies("fail")),
  ];
}

/** Texts that clients send have three words. */
const brief = (value: Datum): string => firstWords(printEdn(value), 4);

function anomalyOf(run: Run, one: CompletedCall, areMany: boolean): FindingCase {
  const { invocation, completion } = one;
  const { node: asked = "A node", reply = -1 } = run.operationEvents.get(completion.index) ?? {};
  const echo = { node: run.messages.get(reply)?.src ?? asked, text: brief(invocation.value) };
  const answer = replyStep(run, completion, { isWrong: true, isGuilty: true });
  const operations = [invocation.index, completion.index];
  const known = {
    at: completion.time,
    operations,
    messages: operations.flatMap((index) => operationMessageIds(run, index)),
  };
  if (completion.type !== "ok") {
    const steps = [requestStep(run, completion), answer];
    const because = [phrase("error-is-no-echo", { refusal: describeErrorOutcome(run, completion) })];
    return { ...buildCase({ headline: { kind: "refused-to-echo", ...echo }, steps, ...known }), because };
  }
  // As the node wrote it, if that is known.
  const sent = run.messages.get(reply);
  const written = sent && bodyField(sent, "echo");
  const echoed =
    written === undefined ? historyValue(echoOf(completion.value)) : firstWords(printExactJson(written), 4);
  const { claims, advice } = whyWrong(run, one, areMany);
  const others = claimSteps(run, claims).map(({ isGuilty: _, ...step }) => step);
  const earlier = run.history.findLast(
    ({ type, index }) =>
      type === "ok" && index < invocation.index && run.operationEvents.get(index)?.node === asked,
  );
  return buildCase({
    headline: { kind: "echoed-wrongly", ...echo, echo: echoed },
    ...{ claims, advice, ...known },
    steps: [
      ...others,
      // What stays from the request before is the likeliest source of an unknown text.
      ...(earlier === undefined || claims.length > 0 ? [] : [requestStep(run, earlier)]),
      requestStep(run, completion),
      { ...answer, phrase: phrase("step-echoes", { node: answer.node ?? null, echo: echoed }) },
    ],
  });
}
