/** What Maelstrom passes without a word, and what is wrong all the same. */

import {
  type Anomalies,
  type ElleAnalysis,
  getOrAdd,
  type Identity,
  identityOf,
  isWrite,
  type MicroOperation,
  type Transaction,
  type Validity,
} from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { buildCase as tellClaims } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";
import type { Plot } from "./plots.ts";
import type { Scene } from "./scene.ts";
import { ofChanged, stepsOfOne, tell } from "./story.ts";

/** Anomalies that nobody builds on purpose, even where the consistency model allows them. */
const NEVER_MEANT = ["internal", "G1a", "G1b"];

const UNDER_STRONGER = [phrase("detail-allowed-by-model")];

export function silentFindings(
  scene: Scene,
  { anomalies }: ElleAnalysis,
  reported: Anomalies,
  valid: Validity,
): readonly Finding[] {
  const { run } = scene;
  const unwritten = buildFindings(
    run,
    "unwritten-value",
    "warning",
    scene.isList ? [] : valuesFromNowhere(scene),
  );
  if (valid !== true || unwritten.length > 0) return unwritten;
  const altered = scene.transactions.filter(({ steps, requestedSteps }) => steps !== requestedSteps);
  const changed = altered.flatMap((one) => {
    const plot = ofChanged(scene, [one]);
    return plot ? () => anomalyOf(scene, one, one.requestedSteps, plot) : [];
  });
  if (changed.length > 0)
    return buildFindings(
      run,
      "changed-answer",
      "warning",
      changed,
      phrase("advice-maelstrom-does-not-notice"),
    );
  if (ValueFlow.of(run).nodes.length > 1 && explainIsolatedNodes(run, "") !== undefined)
    return buildFindings(run, "not-replicated", "warning", [
      {
        headline: phrase("not-replicated"),
        because: [phrase("only-own-writes-shown")],
        details: UNDER_STRONGER,
      },
    ]);
  return NEVER_MEANT.flatMap((kind) => {
    const cases = reported.has(kind) ? [] : (anomalies.get(kind) ?? []);
    const anomaly = cases[0]?.witness ?? null;
    if (anomaly === null) return [];
    const told = { ...tell(scene, anomaly), details: UNDER_STRONGER };
    return buildFindings(run, kind, "warning", [told], [], cases.length - 1);
  });
}

/** Reads of registers that got what no client had asked to write. */
function valuesFromNowhere(scene: Scene): readonly (() => FindingCase)[] {
  const asked = new Map<Identity, Set<Identity>>();
  for (const { requestedSteps } of scene.transactions)
    for (const step of requestedSteps)
      if (isWrite(step)) getOrAdd(asked, step.keyIdentity, () => new Set()).add(identityOf(step.value));
  const isFromNowhere = (step: MicroOperation) =>
    !isWrite(step) &&
    step.value !== null &&
    asked.get(step.keyIdentity)?.has(identityOf(step.value)) !== true;
  return scene.transactions.flatMap((transaction) =>
    (transaction.status === "ok" ? transaction.steps.filter(isFromNowhere) : []).map(
      (step) => () =>
        anomalyOf(scene, transaction, [step], {
          headline: { kind: "shows-nobodys", ...scene.entry(transaction, step) },
          advice: phrase("advice-read-returns-last-write"),
        }),
    ),
  );
}

function anomalyOf(
  scene: Scene,
  one: Transaction,
  about: readonly MicroOperation[],
  plot: Plot,
): FindingCase {
  const steps = stepsOfOne(scene, one, new Set(about.map(({ keyIdentity }) => keyIdentity)), true);
  return tellClaims({ headline: plot.headline, advice: plot.advice, at: one.completion.time, steps });
}
