/**
 * The official runs of a step. A short run that went well may have been lucky; these decide whether a step is solved: the command of the
 * challenge's own page with several seeds. In 3d and 3e, the network of the short run is cut first, as a node may be fast because it says
 * everything only once.
 */
import { table } from "@gossip-glomers/engine";
import type { PageData } from "@gossip-glomers/report";
import type { Step } from "./lessons/steps.ts";
import { withOption } from "./options.ts";
import type { Order, Outcome } from "./worker/outcome.ts";

export interface ExamRun extends Pick<Order, "options" | "seed"> {
  /** Whether it is the short run with a cut, in which people can go on to work. */
  readonly isCut: boolean;
}

export const SEEDS = [1, 2];

export function examOf({ id, options }: Step): readonly ExamRun[] {
  const official = SEEDS.map((seed) => ({ options: argsOf(id), seed, isCut: false }));
  if (id !== "3d" && id !== "3e") return official;
  const [seed = 1] = SEEDS;
  return [{ options: withOption(options, "--at", "0.5-2.5s cut n0"), seed, isCut: true }, ...official];
}

function argsOf(id: string): string {
  const row = table.find((one) => one.id === id);
  if (row === undefined) throw new Error(`the official table has no row ${id}`);
  return row.args;
}

/** Why a run is not good enough, in a sentence; null if it is. */
export function shortfallOf(outcome: Outcome): string | null {
  if (!("data" in outcome)) return outcome.headline;
  const { data } = outcome;
  if (data.valid !== true)
    return data.findings[0]?.story.headline ?? "Nobody can say whether the run is valid.";
  return missedIn(outcome)?.headline ?? null;
}

/** The first limit that a valid run missed, and why. An error in the code is the likelier cause. */
export function missedIn(outcome: Outcome): PageData["praise"] | null {
  if (!("data" in outcome) || outcome.data.valid !== true) return null;
  const { shortfall = null, cause = "" } = outcome.limits.find((limit) => limit.shortfall !== null) ?? {};
  return shortfall === null ? null : { headline: shortfall, because: outcome.error?.text ?? cause };
}
