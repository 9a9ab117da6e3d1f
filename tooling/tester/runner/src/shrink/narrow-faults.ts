/**
 * Narrows `delay` and `repeat` faults to the few messages that the failure needs, so that the report can draw
 * them.
 *
 * For example, a two-second `repeat` may duplicate dozens of heartbeats and only one relevant request. We
 * move each end of the interval inwards by binary search over the message times.
 *
 * We do not shorten outages. If an outage were brief, the user could pass the regression test by adding a
 * single retry, without fixing the bug.
 */

import { expandToLinks, milliseconds } from "@gossip-glomers/simulator";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript } from "./changes.ts";
import { changeFault, type Edit } from "./edits.ts";
import { getRun } from "./extract-script.ts";
import type { Search } from "./search.ts";

/** Whole milliseconds keep a script short. */
const GRID_NS = milliseconds(1);

export async function narrowFaults(search: Search): Promise<void> {
  for (const [index, { verb }] of getScript(search.best.options).faults.entries()) {
    if (verb !== "delay" && verb !== "repeat") continue;
    const ends = listBoundaries(search.best, index).toReversed();
    await applyMostAggressive(
      search,
      ends.map((to) => changeFault(index, { to })),
    );
    const starts = listBoundaries(search.best, index);
    await applyMostAggressive(
      search,
      starts.map((from) => changeFault(index, { from })),
    );
  }
}

/**
 * Binary-searches for the most aggressive edit that still fails.
 *
 * @param edits - mildest first; each supersedes the earlier ones
 */
async function applyMostAggressive(search: Search, edits: readonly Edit[]): Promise<void> {
  const middle = Math.floor(edits.length / 2);
  const edit = edits[middle];
  if (edit === undefined) return;
  const stillFails = await search.applyFirst([edit]);
  await applyMostAggressive(search, stillFails ? edits.slice(middle + 1) : edits.slice(0, middle));
}

/** Returns the times halfway between the messages that a fault touched, in ascending order. */
function listBoundaries({ outcome, options }: CompletedRun, faultIndex: number): readonly Nanoseconds[] {
  const fault = getScript(options).faults[faultIndex];
  if (fault === undefined) return [];
  const links = expandToLinks(fault.targets, options.nodes);
  const isTouched = ({ at, src, dest }: SendEvent): boolean =>
    fault.from <= at && at < fault.to && links.some((link) => link[0] === src && link[1] === dest);
  const times = [...getRun(outcome).messages.values()].filter(isTouched).map(({ at }) => at);

  const boundaries: Nanoseconds[] = [];
  for (const [index, time] of times.entries()) {
    const next = times[index + 1] ?? time;
    const boundary = Math.round((time + next) / 2 / GRID_NS) * GRID_NS;
    if (time < boundary && boundary < next) boundaries.push(boundary);
  }
  return boundaries;
}
