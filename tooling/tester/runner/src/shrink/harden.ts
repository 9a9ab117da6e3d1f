/**
 * Adjusts a shrunk script so that it depends less on the program's timing. The script becomes a regression
 * test, which should keep failing after edits that leave the bug in place.
 */

import { type ScriptedFault, seconds } from "@gossip-glomers/simulator";
import { type CrashPoint, involvesClient, isExactRecord, type Run } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript, withGapBefore } from "./changes.ts";
import { changeFault, type Edit, listUnfiredFaultRemovals } from "./edits.ts";
import { getRun } from "./extract-script.ts";
import { Search } from "./search.ts";
import type { Trials } from "./trials.ts";

/** If a kill can come this much later and still cause the failure, its timing does not matter. */
const POSTPONEMENT_NS = seconds(10);

/** Matches the message types that can be written in a script without quoting. */
const PLAIN_TYPE = /^[A-Za-z_]\w*$/;

/**
 * Removes the faults that never fired, and arms each event-triggered kill as early as possible. Works only in
 * virtual time.
 */
export async function harden(shrunk: CompletedRun, trials: Trials): Promise<CompletedRun> {
  const search = new Search(shrunk, trials);
  await search.repeatUntilMinimal(listUnfiredFaultRemovals);
  for (const [index, fault] of getScript(search.best.options).faults.entries()) {
    if (fault.point === undefined) continue;
    await search.applyFirst(listEarlierStarts(search.best, fault, index, fault.point));
  }
  // An earlier kill may have removed the messages that another fault affected.
  await search.repeatUntilMinimal(listUnfiredFaultRemovals);
  return search.best;
}

/**
 * Replaces timed kills with event-triggered ones where timing matters.
 *
 * A timed kill may have to hit a short window, such as the one between a reply and a disk write. If an edit
 * to the program moves that window, the kill misses it. We therefore make the kill wait for the message that
 * opens the window.
 */
export async function aimTimedKills(shrunk: CompletedRun, trials: Trials): Promise<CompletedRun> {
  const search = new Search(shrunk, trials);
  for (const [index, fault] of getScript(shrunk.options).faults.entries()) {
    const { verb, targets, from, point } = fault;
    const [node, ...others] = targets;
    const isTimedKill = (verb === "kill" || verb === "power-loss") && point === undefined;
    if (!isTimedKill || node === undefined || others.length > 0) continue;
    const { options, seed, outcome } = search.best;
    const postponed = { options: withGapBefore(options, from, POSTPONEMENT_NS), seed };
    if ((await trials.tryCandidate(postponed)) !== null) continue;
    const sends = listLatestSends(getRun(outcome), node, from);
    await search.applyFirst(sends.flatMap((send) => listEarlierStarts(search.best, fault, index, send)));
  }
  await search.repeatUntilMinimal(listUnfiredFaultRemovals);
  return search.best;
}

/** Lists the node's last reply to a client, and then its last message of any kind. */
function listLatestSends({ messages }: Run, node: string, until: number): readonly CrashPoint[] {
  const sent = [...messages.values()].filter(({ src, at }) => src === node && at <= until);
  const points: CrashPoint[] = [];
  for (const message of [sent.findLast(involvesClient), sent.at(-1)]) {
    const type = message !== undefined && isExactRecord(message.body) ? message.body.type : null;
    if (typeof type === "string" && PLAIN_TYPE.test(type))
      points.push({ when: "after", event: "send", type, occurrence: 1 });
  }
  return points;
}

/**
 * Lists edits that make a kill wait for `point` from an earlier time, earliest first. The kill then still
 * fires if an edit makes the event happen sooner.
 */
function listEarlierStarts(
  { options }: CompletedRun,
  { from, to }: ScriptedFault,
  faultIndex: number,
  point: CrashPoint,
): readonly Edit[] {
  const times = new Set([0, ...getScript(options).operations.map(({ at }) => at)]);
  const starts = [...times].filter((time) => time <= from).sort((a, b) => a - b);
  return starts.map((start) => changeFault(faultIndex, { from: start, to: start + (to - from), point }));
}
