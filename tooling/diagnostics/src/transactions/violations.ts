/** Explains the violations that the complete checks find and Elle does not, and the models left undecided. */
import {
  anomalyName,
  type Cycle,
  type CycleEdge,
  type DataDependency,
  type Dependency,
  formatValue,
  type Identity,
  REALTIME,
  type ReadViolation,
  RW,
  type Transaction,
  type UndecidedModel,
  type ViolatedModel,
  type Violation,
  type Witness,
  WR,
} from "@gossip-glomers/checkers";
import { isVector } from "@gossip-glomers/history";
import { buildCase as tellClaims } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { selectSteps } from "../steps/arrange.ts";
import type { Step } from "../story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { Scene } from "./scene.ts";
import { ofChanged, stepsOfOne, tell } from "./story.ts";

type OrderViolation = Exclude<Violation, ReadViolation>;

const MAX_PROOF_LINES = 40;

export function explainViolation(scene: Scene, { model, violation }: ViolatedModel): readonly Finding[] {
  const name = anomalyName(violation);
  const explain = (): FindingCase => {
    const anomaly =
      "read" in violation ? explainRead(scene, violation) : explainOrder(scene, violation, model);
    const proof = anomaly.quotes ?? [];
    return { ...anomaly, quotes: proof, details: [phrase("detail-anomaly-name", { name, model }), ...proof] };
  };
  return buildFindings(scene.run, name, "error", [explain]);
}

export function explainUndecided(scene: Scene, undecided: readonly UndecidedModel[]): readonly Finding[] {
  return undecided.flatMap(({ model, cause, weakerModel }) => {
    const because = whyUndecided(cause);
    if (weakerModel !== null) because.push(phrase("weaker-model-holds", { model: weakerModel }));
    const operations = cause.reason === "repeated-values" ? [cause.read.transaction.completion.index] : [];
    const sentence = phrase("model-undecided", { model });
    return buildFindings(scene.run, cause.reason, "error", [{ headline: sentence, because, operations }]);
  });
}

function whyUndecided(cause: UndecidedModel["cause"]): Phrase[] {
  switch (cause.reason) {
    case "budget-exhausted":
      return [phrase("search-out-of-budget", { count: cause.steps })];
    case "aborted":
      return [phrase("search-interrupted")];
    case "repeated-values":
      return [
        phrase("read-is-ambiguous", { key: formatValue(cause.read.step.key) }),
        phrase("advice-write-unique-values"),
      ];
    case "no-complete-check":
      return [phrase("no-complete-check", { model: cause.strongerModel })];
  }
}

/** Most kinds of impossible reads are also Elle's, under stronger models, and share their explanations. */
function explainRead(scene: Scene, violation: ReadViolation): FindingCase {
  const { transaction: reader, step } = violation.read;
  switch (violation.kind) {
    case "G1a":
    case "G1b": {
      const kind = violation.kind === "G1a" ? "aborted-read" : "intermediate-read";
      const { transaction: writer, step: write } = violation.write;
      return tell(scene, { kind, reader, step, writer, value: write.value });
    }
    case "future-read":
      return tell(scene, { kind: "internal", reader, step, conflictingStep: violation.write.step });
    case "internal": {
      // The explanation compares the read with the step just before it on the same key.
      const earlierSteps = reader.steps.slice(0, reader.steps.indexOf(step));
      const previous = earlierSteps.findLast(({ keyIdentity }) => keyIdentity === step.keyIdentity);
      return tell(scene, {
        kind: "internal",
        reader,
        step,
        conflictingStep: previous ?? violation.earlier.step,
      });
    }
    case "duplicate-elements":
      return tell(scene, { kind: "duplicate-element", reader, step, value: violation.write.step.value });
    case "incompatible-order": {
      const { transaction: other, step: otherStep } = violation.otherRead;
      return tell(scene, { kind: "incompatible-order", reader, step, other, otherStep });
    }
    case "garbage-read":
      return explainGarbageRead(scene, violation);
    case "reordered-appends":
      return explainReorderedAppends(scene, violation);
  }
}

function explainGarbageRead(
  scene: Scene,
  { read, value }: ReadViolation & { kind: "garbage-read" },
): FindingCase {
  const { transaction, step } = read;
  const at = transaction.completion.time;
  const steps = stepsOfOne(scene, transaction, new Set([step.keyIdentity]), true);
  const entry = scene.entry(transaction, { ...step, value });
  if (scene.isList && !isVector(step.value)) {
    const sentence = phrase("read-is-no-list", { node: entry.node, key: entry.key, got: entry.value });
    const operations = [transaction.completion.index];
    return { headline: sentence, because: [phrase("advice-read-returns-list")], at, steps, operations };
  }
  const listAdvice = typeof value === "number" ? "advice-keys-share-list" : "advice-clients-append-numbers";
  const advice = phrase(scene.isList ? listAdvice : "advice-read-returns-last-write");
  return tellClaims({ headline: { kind: "shows-nobodys", ...entry }, advice, at, steps });
}

function explainReorderedAppends(
  scene: Scene,
  { read, first, second }: ReadViolation & { kind: "reordered-appends" },
): FindingCase {
  const reader = read.transaction;
  const keys = new Set([read.step.keyIdentity]);
  const values = { first: formatValue(first.step.value), second: formatValue(second.step.value) };
  return {
    headline: phrase("reordered-appends", {
      node: scene.who(reader),
      key: formatValue(read.step.key),
      ...values,
    }),
    because: [phrase("appends-keep-their-order", values), phrase("advice-append-at-end")],
    at: reader.completion.time,
    steps: selectSteps([
      ...stepsOfOne(scene, reader, keys, true),
      ...stepsOfOne(scene, first.transaction, keys, false),
    ]),
    operations: [first.transaction.completion.index, reader.completion.index],
  };
}

function explainOrder(scene: Scene, violation: OrderViolation, model: string): FindingCase {
  const { transactions } = violation;
  const cycle = violation.kind === "cycle" ? violation.cycle : [];
  const dependencies = dependenciesIn(cycle);
  // If a story has no room for all transactions, those of the main cycle matter most.
  const byRelevance = [...new Set([...cycle.map(({ from }) => from), ...transactions])];
  const keys = relevantKeys(violation, dependencies);
  const allSteps = byRelevance.flatMap((transaction) => stepsOfOne(scene, transaction, keys, false));

  const changed = ofChanged(scene, transactions);
  if (changed?.witness !== undefined) {
    const { headline, advice, witness } = changed;
    const requestedKeys = new Set(witness.requestedSteps.map(({ keyIdentity }) => keyIdentity));
    const steps = stepsOfOne(scene, witness, requestedKeys, true);
    return tellClaims({ headline, advice, at: witness.completion.time, steps });
  }

  const missedWrite = anomalyName(violation) === "inferred-cycle" ? null : asMissedWrite(cycle);
  const lead = missedWrite === null ? describeGenerally(violation, model) : tell(scene, missedWrite);
  return {
    ...lead,
    steps: nameRequests(selectSteps([...(lead.steps ?? []), ...allSteps]), transactions),
    operations: transactions.map(({ completion }) => completion.index),
    quotes: proofLines(scene, cycle, dependencies),
  };
}

function describeGenerally(violation: OrderViolation, model: string): FindingCase {
  const { transactions } = violation;
  const reason =
    violation.kind === "cycle"
      ? phrase("cycle-is-forbidden")
      : phrase("every-write-order-fails", { keys: violation.keys.map(formatValue) });
  return {
    headline: phrase("violates-model", { count: transactions.length, model }),
    because: [reason],
    at: transactions.reduce((latest, { completion }) => Math.max(latest, completion.time), 0),
  };
}

/** A stale or fractured read is a cycle of two, for which there are explanations that look for its cause. */
function asMissedWrite(cycle: Cycle): Witness | null {
  const missed = cycle.find(({ type }) => type === "rw");
  const back = cycle.find(({ type }) => type !== "rw" && type !== "ww");
  if (cycle.length !== 2 || missed?.type !== "rw" || back === undefined) return null;
  const edges: CycleEdge[] = [
    { ...missed, relation: RW },
    { ...back, relation: back.type === "wr" ? WR : REALTIME },
  ];
  return { kind: "cycle", reader: missed.from, step: missed.fromStep, edges };
}

/** The data dependencies of a cycle, followed by those of the cycles that justify them, and so on. */
function dependenciesIn(main: Cycle): readonly DataDependency[] {
  const cycles = new Set([main]);
  const dependencies: DataDependency[] = [];
  for (const cycle of cycles) {
    for (const dependency of cycle) {
      if (!("toStep" in dependency)) continue;
      dependencies.push(dependency);
      if (dependency.otherwise !== undefined) cycles.add(dependency.otherwise);
    }
  }
  return dependencies;
}

/**
 * A transaction with no step on a key of the proof is there for its timing, and is shown with all of its
 * keys.
 */
function relevantKeys(
  { transactions }: OrderViolation,
  dependencies: readonly DataDependency[],
): Set<Identity> {
  const proofKeys = new Set(dependencies.map(({ toStep }) => toStep.keyIdentity));
  const keys = new Set(proofKeys);
  for (const { requestedSteps } of transactions) {
    if (requestedSteps.some(({ keyIdentity }) => proofKeys.has(keyIdentity))) continue;
    for (const { keyIdentity } of requestedSteps) keys.add(keyIdentity);
  }
  return keys;
}

function nameOf({ completion }: Transaction): string {
  return `T${completion.index}`;
}

/** Prefixes each request with the name that the proof has for its transaction. */
function nameRequests(steps: readonly Step[], transactions: readonly Transaction[]): readonly Step[] {
  const byInvocation = new Map(
    transactions.map((transaction) => [transaction.invocation.index, transaction]),
  );
  return steps.map((step) => {
    const transaction = step.role === "request" ? byInvocation.get(step.operation ?? -1) : undefined;
    if (transaction === undefined) return step;
    const sentence = phrase("step-of-transaction", { transaction: nameOf(transaction), step: step.phrase });
    return { ...step, phrase: sentence };
  });
}

/** One line for each dependency of the cycle, then one for each order of writes that the proof relies on. */
function proofLines(scene: Scene, cycle: Cycle, dependencies: readonly DataDependency[]): readonly Phrase[] {
  const lines = [
    ...cycle.map((dependency) => describeDependency(scene, dependency)),
    ...dependencies.flatMap((dependency) => justifyOrder(dependency) ?? []),
  ];
  const distinct = [...new Map(lines.map((line) => [JSON.stringify(line), line])).values()];
  if (distinct.length <= MAX_PROOF_LINES) return distinct;
  return [...distinct.slice(0, MAX_PROOF_LINES), phrase("proof-is-longer")];
}

function describeDependency(scene: Scene, dependency: Dependency): Phrase {
  const ends = { from: nameOf(dependency.from), to: nameOf(dependency.to) };
  if (!("toStep" in dependency)) {
    if (dependency.type === "realtime") return phrase("dependency-realtime", ends);
    return phrase("dependency-process", { ...ends, client: scene.clientOf(dependency.from) });
  }
  const key = formatValue(dependency.toStep.key);
  const fromValue = formatValue(dependency.fromStep.value);
  const toValue = formatValue(dependency.toStep.value);
  switch (dependency.type) {
    case "wr":
      return phrase("dependency-wr", { ...ends, key, content: fromValue });
    case "ww":
      return phrase("dependency-ww", { ...ends, key, older: fromValue, newer: toValue });
    case "rw":
      return phrase("dependency-rw", { ...ends, key, content: toValue });
  }
}

/** Says why the version at which a ww or rw dependency begins is the older one. */
function justifyOrder(dependency: DataDependency): Phrase | null {
  const { type, fromStep, toStep, source, revealedBy, otherwise } = dependency;
  const olderWrite = type === "rw" ? source?.step : fromStep;
  if (olderWrite === undefined) return null;
  const order = {
    key: formatValue(toStep.key),
    older: formatValue(olderWrite.value),
    newer: formatValue(toStep.value),
  };
  if (revealedBy !== undefined) {
    return phrase("order-is-revealed", { ...order, reader: nameOf(revealedBy.transaction) });
  }
  if (otherwise === undefined) return null;
  const cycle = otherwise.map((edge) => ({ transaction: nameOf(edge.from), type: edge.type }));
  return phrase("order-is-forced", { ...order, cycle });
}
