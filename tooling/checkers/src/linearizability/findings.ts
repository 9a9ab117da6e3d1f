/** What there is to say of the registers of lin-kv: the faults, and what Maelstrom is silent about. */

import { type Datum, isVector, Keyword, type Operation } from "@gossip-glomers/history";
import { type Identity, identityOf } from "../datum/identity.ts";
import { actorOf } from "../evidence/handling.ts";
import { isService } from "../evidence/journal.ts";
import { condense } from "../finding/condense.ts";
import { count, seconds, sentence } from "../finding/phrase.ts";
import { answerStep, requestStep } from "../finding/steps.ts";
import { before, shown } from "../finding/words.ts";
import { getOrAdd } from "../get-or-add.ts";
import { pairCalls } from "../run/calls.ts";
import { bodyField, type Run } from "../run/run.ts";
import type { Finding } from "../verdict.ts";
import { deedsIn } from "./deeds.ts";
import { explainRegister, ZERO_IS_FALSE } from "./explain.ts";
import { FOUND_OTHERWISE, refusedYetDone } from "./refused.ts";
import { type Explained, tellRefused } from "./tell.ts";
import type { Register } from "./uses.ts";
import { isSequential } from "./weaker-promise.ts";

export function findingsOf(run: Run, registers: readonly Register[]): readonly Finding[] {
  return [
    ...broken(run, registers),
    ...undecided(run, registers),
    ...nulls(run),
    ...(registers.every(({ valid }) => valid === true)
      ? [...missingKeys(run), ...unnoticedRefusals(run), ...onlyCasIsMissing(run)]
      : []),
  ];
}

/** One finding for each kind of mistake, which tells the key that broke first. */
function broken(run: Run, registers: readonly Register[]): readonly Finding[] {
  const failed = registers.flatMap(({ valid, key, stuck, uses }) =>
    valid === false && stuck !== null ? [{ key, at: stuck.end.index, uses }] : [],
  );
  const causes = new Map<string, Explained[]>();
  for (const { key, at, uses } of failed.toSorted((one, other) => one.at - other.at)) {
    const told = explainRegister(run, key, at);
    const brief = `key ${shown(key)}: ${told.sentence}`;
    const details = !causes.has(told.advice) && isSequential(uses) ? [sequential(key)] : [];
    getOrAdd(causes, told.advice, (): Explained[] => []).push({ ...told, brief, details });
  }
  return [...causes.values()].flatMap((told) => condense(run, "not-linearizable", "error", told));
}

const sequential = (key: Datum): string =>
  `Key ${shown(key)} is not linearizable, but in this run it is sequentially consistent: one order explains all successful operations if their times are ignored.`;

function undecided(run: Run, registers: readonly Register[]): readonly Finding[] {
  const anomalies = registers
    .filter(({ valid }) => valid === "unknown")
    .map(({ key, stuck }) => ({
      sentence: `Whether key ${shown(key)} is linearizable was not decided: too many operations overlap.`,
      because: `${stuck === null ? "" : `All before ${seconds(stuck.end.time)} is. `}Run fewer operations at a time.`,
      ...(stuck === null ? {} : { at: stuck.end.time, operations: [stuck.end.index] }),
    }));
  return condense(run, "undecided", "warning", anomalies);
}

/** A read that got null says nothing to Knossos, so a node that answers null to every read passes. */
function nulls(run: Run): readonly Finding[] {
  const reads = run.history.filter(({ type, f }) => type === "ok" && f === "read");
  const empty = reads.filter(({ value }) => isVector(value) && value[1] === null);
  const [first] = empty;
  if (first === undefined) return [];
  // A history by itself may be of any database, which knows nothing of Maelstrom's errors.
  const advice = run.events.length === 0 ? "" : " Answer a missing key with error 20.";
  const many =
    empty.length === reads.length ? "Every read" : `${count(empty.length, "read")} of ${reads.length}`;
  return condense(run, "read-of-null", "warning", [
    {
      sentence: `${many} got null, the first from ${actorOf(run, first)}.`,
      because: `Nobody writes null. Maelstrom believes such a read whatever the key holds, so these were not checked.${advice}`,
      at: first.time,
      operations: [first.index],
    },
  ]);
}

/** A read that finds no key has failed for Knossos, and says nothing. But no key ever goes away. */
function missingKeys(run: Run): readonly Finding[] {
  const written = new Map<Identity, Operation>();
  const anomalies = pairCalls(run.history)
    .flatMap(({ invocation, completion }) => (completion === null ? [] : [{ invocation, completion }]))
    .sort((one, other) => one.completion.index - other.completion.index)
    .flatMap(({ invocation, completion }) => {
      const { f, type, value } = completion;
      const [key = null] = isVector(value) ? value : [];
      const write = written.get(identityOf(key));
      // The last change says most: a node may take its 0 for nothing.
      if (f !== "read" && type === "ok") written.set(identityOf(key), completion);
      const isLate = write !== undefined && write.index < invocation.index;
      if (f !== "read" || !isLate || !isMissing(completion)) return [];
      const [node, other] = [actorOf(run, completion), actorOf(run, write)];
      const made = shown([write.value].flat(2).at(-1) ?? null);
      return [
        {
          sentence: `${node} did not find key ${shown(key)}, which had been written.`,
          because: `${sentence(before(invocation.time - write.time))}, ${other} had confirmed a change to ${made}. ${made === "0" ? `${ZERO_IS_FALSE} ` : ""}Maelstrom ignores reads that fail.`,
          at: completion.time,
          operations: [write.index, completion.index],
          steps: [write, completion].flatMap((operation) => [
            requestStep(run, operation),
            answerStep(run, operation, { isWrong: operation === completion }),
          ]),
        },
      ];
    });
  return condense(run, "missing-key", "warning", anomalies);
}

function isMissing({ error = null }: Operation): boolean {
  const [kind] = isVector(error) ? error : [];
  return kind instanceof Keyword && kind.name === "key-does-not-exist";
}

/** Who builds a store step by step has reads and writes long before cas, and wants to know whether they are right. */
function onlyCasIsMissing(run: Run): readonly Finding[] {
  const done = (type: string, f: string) =>
    run.history.some((operation) => operation.type === type && operation.f === f);
  if (!done("invoke", "cas") || done("ok", "cas") || !done("ok", "read") || !done("ok", "write")) return [];
  const because = "The run fails only because no cas ever succeeded.";
  return condense(run, "linearizable-without-cas", "warning", [
    { sentence: "Reads and writes are linearizable.", because },
  ]);
}

/** Changes that were refused and yet made, in a run where no client happened to notice. */
function unnoticedRefusals(run: Run): readonly Finding[] {
  const anomalies = deedsIn(run).flatMap((deed) => {
    if (FOUND_OTHERWISE.includes(Number(deed.reply && bodyField(deed.reply, "code")))) return [];
    const refused = refusedYetDone(run, deed);
    // No read confirms it here. A node that merely accepts a proposal has not applied it, but one that does the work of others has.
    const { dest = "" } = refused?.done.request ?? {};
    const isSure =
      refused &&
      (isService(dest) || deedsIn(run).some((one) => one.request?.dest !== dest && one.node === dest));
    return isSure ? [tellRefused(run, refused, [])] : [];
  });
  return condense(run, "done-yet-refused", "warning", anomalies, "This time no client noticed.");
}
