/** What there is to say of the registers of lin-kv: the faults, and what Maelstrom is silent about. */

import {
  bodyField,
  formatValue,
  getOrAdd,
  type Identity,
  identityOf,
  type LinearizabilityAnalysis,
  type RegisterResult,
  type Run,
} from "@gossip-glomers/checkers";
import { type Datum, isVector, type SendEvent } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall } from "../causes/service-reads.ts";
import { nameHandler } from "../evidence/handling.ts";
import { isService } from "../evidence/journal.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { listPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { type Deed, deedsIn, refusalOf } from "./deeds.ts";
import { explainRegister, ZERO_IS_FALSE } from "./explain.ts";
import { explainObservation } from "./observations.ts";
import { FOUND_OTHERWISE, refusedYetDone } from "./refused.ts";
import { type Explained, tellRefused } from "./tell.ts";
import { isSequential } from "./weaker-promise.ts";

export function explainLinearizability(run: Run, analysis: LinearizabilityAnalysis): readonly Finding[] {
  const { keyedRun, registers, areObservationsChecked } = analysis;
  const isValid = registers.every(({ valid }) => valid === true);
  const hasFailedRead = run.history.some(({ type, f }) => type === "fail" && f === "read");
  // The conditions also spare a long, valid history the cost of `keyedRun` and `deedsIn`.
  const findings = isValid ? [] : [...explainViolations(analysis), ...undecided(run, registers)];
  if (!areObservationsChecked) findings.push(...nulls(keyedRun()));
  if (hasFailedRead) findings.push(...readsTakenForCas(keyedRun()));
  if (!isValid) return findings;
  if (!areObservationsChecked && hasFailedRead) findings.push(...missingKeys(keyedRun()));
  if (run.events.length > 0) findings.push(...unnoticedRefusals(keyedRun()));
  return [...findings, ...onlyCasIsMissing(run)];
}

/** A key that Maelstrom rejects too is explained by its successful operations, and any other by an observation. */
function explainViolations({ keyedRun, registers, maelstromRegisters }: LinearizabilityAnalysis): Finding[] {
  const run = keyedRun();
  const violations = registers.flatMap((register, position) => {
    const { valid, firstUnlinearizable: blocked } = register;
    const isNew = valid === false && blocked !== null && maelstromRegisters[position]?.valid !== false;
    return isNew ? [{ register, blocked }] : [];
  });
  const anomalies = violations
    .sort((a, b) => a.blocked.completedAt - b.blocked.completedAt)
    .map(
      ({ register, blocked }) =>
        () =>
          explainObservation(run, register, blocked),
    );
  return [...broken(run, maelstromRegisters), ...buildFindings(run, "not-linearizable", "error", anomalies)];
}

/** One finding for each kind of mistake, which tells the key that broke first. */
function broken(run: Run, registers: readonly RegisterResult[]): readonly Finding[] {
  const failed = registers.flatMap(({ valid, key, firstUnlinearizable, ops }) =>
    valid === false && firstUnlinearizable !== null ? [{ key, at: firstUnlinearizable.end.index, ops }] : [],
  );
  const causes = new Map<string, Explained[]>();
  for (const { key, at, ops } of failed.toSorted((one, other) => one.at - other.at)) {
    const told = explainRegister(run, key, at);
    const brief = phrase("label-key-and-headline", { key: formatValue(key), headline: told.headline });
    const adviceKey = JSON.stringify(listPhrases(told.advice));
    const details = !causes.has(adviceKey) && isSequential(ops) ? [sequential(key)] : [];
    getOrAdd(causes, adviceKey, (): Explained[] => []).push({ ...told, label: brief, details });
  }
  return [...causes.values()].flatMap((told) => buildFindings(run, "not-linearizable", "error", told));
}

const sequential = (key: Datum): Phrase =>
  phrase("detail-sequentially-consistent", { key: formatValue(key) });

function undecided(run: Run, registers: readonly RegisterResult[]): readonly Finding[] {
  const anomalies = registers
    .filter(({ valid }) => valid === "unknown")
    .map(({ key, firstUnlinearizable }) => ({
      headline: phrase("key-undecided", { key: formatValue(key) }),
      because: [
        ...(firstUnlinearizable === null
          ? []
          : [phrase("linearizable-until", { at: firstUnlinearizable.end.time })]),
        phrase("stale-reads-not-ruled-out"),
        phrase("advice-less-concurrency"),
      ],
      ...(firstUnlinearizable === null
        ? {}
        : { at: firstUnlinearizable.end.time, operations: [firstUnlinearizable.end.index] }),
    }));
  return buildFindings(run, "undecided", "warning", anomalies);
}

/** A read that got null says nothing to Knossos, so a node that answers null to every read passes. */
function nulls(run: Run): readonly Finding[] {
  const reads = run.history.filter(({ type, f }) => type === "ok" && f === "read");
  const empty = reads.filter(({ value }) => isVector(value) && value[1] === null);
  const [first] = empty;
  if (first === undefined) return [];
  // A history by itself may be of any database, which knows nothing of Maelstrom's errors.
  const advice = run.events.length === 0 ? [] : [phrase("advice-answer-with-error-20")];
  return buildFindings(run, "read-of-null", "warning", [
    {
      headline: phrase("reads-of-null", {
        count: empty.length,
        of: reads.length,
        node: nameHandler(run, first),
      }),
      because: [phrase("null-reads-unchecked"), ...advice],
      at: first.time,
      operations: [first.index],
    },
  ]);
}

/** A read that finds no key has failed for Knossos, and says nothing. But no key ever goes away. */
function missingKeys(run: Run): readonly Finding[] {
  const written = new Map<Identity, Deed>();
  const byEnd = deedsIn(run).toSorted((one, other) => one.end.index - other.end.index);
  const anomalies = byEnd.flatMap((deed) => {
    const { f, key, invocation, end } = deed;
    const write = written.get(identityOf(key));
    // The last change says most: a node may take its 0 for nothing.
    if (f !== "read" && deed.outcome === "ok") written.set(identityOf(key), deed);
    if (
      f !== "read" ||
      !write ||
      write.completedAt > deed.invokedAt ||
      refusalOf(deed) !== "key-does-not-exist"
    )
      return [];
    return () => {
      const advice = write.wish === 0 ? ZERO_IS_FALSE : explainReadWithoutServiceCall(run, end)?.advice;
      // These are the clients' times. A node behind a forwarder answered the one earlier, and got the other later.
      const fact = phrase("change-confirmed-before-read", {
        time: invocation.time - write.end.time,
        content: formatValue(write.wish),
      });
      const because = [fact, ...listPhrases(advice), IGNORED];
      return refusedRead(run, deed, "written-key-not-found", because, write);
    };
  });
  return buildFindings(run, "missing-key", "warning", anomalies);
}

const IGNORED = phrase("advice-maelstrom-ignores-failed-reads");

/** Error 22 says that a cas found another value. A read expects none. */
function readsTakenForCas(run: Run): readonly Finding[] {
  const because = [phrase("advice-only-cas-has-precondition"), IGNORED];
  const anomalies = deedsIn(run)
    .filter((deed) => deed.f === "read" && refusalOf(deed) === "precondition-failed")
    .map((read) => () => refusedRead(run, read, "read-got-error-22", because));
  return buildFindings(run, "impossible-read", "warning", anomalies);
}

const codeOf = (reply: SendEvent | undefined): number => Number(reply && bodyField(reply, "code"));

function refusedRead(
  run: Run,
  read: Deed,
  id: "written-key-not-found" | "read-got-error-22",
  because: readonly Phrase[],
  ...earlier: Deed[]
): FindingCase {
  // A forwarder may turn any error that it gets into another one.
  const isPassedOn = read.handling?.forwards.every(
    ({ reply }) => !reply || codeOf(reply) === codeOf(read.reply),
  );
  const ends = [...earlier, read].map(({ end }) => end);
  return {
    headline: phrase(id, {
      node: (isPassedOn === false ? read.reply?.src : undefined) ?? read.node,
      key: formatValue(read.key),
    }),
    because,
    at: read.end.time,
    operations: ends.map(({ index }) => index),
    steps: ends.flatMap((end) => [requestStep(run, end), replyStep(run, end, { isWrong: end === read.end })]),
  };
}

/** Who builds a store step by step has reads and writes long before cas, and wants to know whether they are right. */
function onlyCasIsMissing(run: Run): readonly Finding[] {
  const done = (type: string, f: string) =>
    run.history.some((operation) => operation.type === type && operation.f === f);
  if (!done("invoke", "cas") || done("ok", "cas") || !done("ok", "read") || !done("ok", "write")) return [];
  const because = [phrase("no-cas-succeeded")];
  return buildFindings(run, "linearizable-without-cas", "warning", [
    { headline: phrase("reads-and-writes-linearizable"), because },
  ]);
}

/** Changes that were refused and yet made, in a run where no client happened to notice. */
function unnoticedRefusals(run: Run): readonly Finding[] {
  const anomalies = deedsIn(run).flatMap((deed) => {
    if (FOUND_OTHERWISE.includes(codeOf(deed.reply))) return [];
    const refused = refusedYetDone(run, deed);
    // No read confirms it here. A node that merely accepts a proposal has not applied it, but one that does the work of others has.
    const { dest = "" } = refused?.done.request ?? {};
    const isSure =
      refused &&
      (isService(dest) || deedsIn(run).some((one) => one.request?.dest !== dest && one.node === dest));
    return isSure ? [tellRefused(run, refused, [])] : [];
  });
  return buildFindings(run, "done-yet-refused", "warning", anomalies, phrase("advice-no-client-noticed"));
}
