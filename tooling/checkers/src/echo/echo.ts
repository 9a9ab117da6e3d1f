/**
 * Echo: every answer holds what was sent (MAELSTROM.md section 10.1).
 *
 * An operation that ended in `info` promises nothing. One that ended in `fail` has no echo, so it counts as wrong:
 * a node that refuses with a definite error fails this workload, one that never answers does not.
 */
import { type Datum, EdnList, printEdn, printExactJson } from "@gossip-glomers/history";
import { stepsOf } from "../causes/steps.ts";
import { tell } from "../causes/tell.ts";
import { isSameDatum } from "../datum/identity.ts";
import { type Anomaly, condense } from "../finding/condense.ts";
import { beginning, messagesOf } from "../finding/phrase.ts";
import { answerStep, requestStep } from "../finding/steps.ts";
import { refusalOf } from "../finding/why-failed.ts";
import { pairCalls } from "../run/calls.ts";
import { bodyField, type Run } from "../run/run.ts";
import { toldLater, type Verdict } from "../verdict.ts";
import { type Answered, echoOf, whyWrong } from "./why-wrong.ts";

/** Fewer wrong echoes may have a habit in common by chance. */
const ENOUGH = 3;

/** Checks a run of the workload echo. */
export function checkEcho(run: Run): Verdict {
  const wrong = pairCalls(run.history).flatMap(({ invocation, completion }) =>
    completion === null ||
    completion.type === "info" ||
    isSameDatum(echoOf(completion.value), invocation.value)
      ? []
      : [{ invocation, completion }],
  );
  // In Maelstrom these come in the order of a hash map's entries, here in the order of the history.
  const errors = wrong.map(({ invocation, completion }) => [
    "Expected a message with :echo",
    invocation.value,
    "But received",
    completion.value,
  ]);
  return toldLater({ valid: errors.length === 0, result: { errors: new EdnList(errors) } }, () => {
    const anomalies = (type: string) =>
      wrong
        .filter(({ completion }) => completion.type === type)
        .map((one) => () => anomalyOf(run, one, wrong.length >= ENOUGH));
    return [
      ...condense(run, "echo-mismatch", "error", anomalies("ok")),
      ...condense(run, "echo-refused", "error", anomalies("fail")),
    ];
  });
}

/** Texts that clients send have three words. */
const brief = (value: Datum): string => beginning(printEdn(value), 4);

function anomalyOf(run: Run, one: Answered, areMany: boolean): Anomaly {
  const { invocation, completion } = one;
  const { node: asked = "A node", reply = -1 } = run.carriers.get(completion.index) ?? {};
  const echo = { node: run.messages.get(reply)?.src ?? asked, text: brief(invocation.value) };
  const answer = answerStep(run, completion, { isWrong: true, isGuilty: true });
  const operations = [invocation.index, completion.index];
  const known = {
    at: completion.time,
    operations,
    messages: operations.flatMap((index) => messagesOf(run, index)),
  };
  if (completion.type !== "ok") {
    const steps = [requestStep(run, completion), answer];
    const because = `It ${refusalOf(run, completion) ?? "gave no answer"}. An error is no echo.`;
    return { ...tell({ headline: { kind: "refused to echo", ...echo }, steps, ...known }), because };
  }
  // As the node wrote it, if that is known.
  const sent = run.messages.get(reply);
  const written = sent && bodyField(sent, "echo");
  const before =
    written === undefined ? brief(echoOf(completion.value)) : beginning(printExactJson(written), 4);
  const { claims, advice } = whyWrong(run, one, areMany);
  const others = stepsOf(run, claims).map(({ isGuilty: _, ...step }) => step);
  const earlier = run.history.findLast(
    ({ type, index }) => type === "ok" && index < invocation.index && run.carriers.get(index)?.node === asked,
  );
  return tell({
    headline: { kind: "echoed wrongly", ...echo, before },
    ...{ claims, advice, ...known },
    steps: [
      ...others,
      // What stays from the request before is the likeliest source of an unknown text.
      ...(earlier === undefined || claims.length > 0 ? [] : [requestStep(run, earlier)]),
      requestStep(run, completion),
      { ...answer, sentence: `${answer.node} echoes ${before}` },
    ],
  });
}
