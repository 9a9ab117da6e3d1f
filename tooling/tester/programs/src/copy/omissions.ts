/** Tells the user what the copy of their folder omits. */
import { relative } from "node:path";
import type { CopyPlan } from "@gossip-glomers/host/build/executable";
import type { Notify } from "../resolve-subject.ts";
import { LIMITS } from "./plan-copy.ts";

const MAX_NAMES = 10;

/** Returns a sentence without its full stop. Returns null if there is no copy, or if it omits nothing. */
export function describeOmissions(plan: CopyPlan | undefined): string | null {
  if (plan === undefined || plan.omitted.size === 0) return null;
  const names = [...plan.omitted]
    .slice(0, MAX_NAMES)
    .map((path) => JSON.stringify(relative(plan.directory, path)));
  const others = plan.omitted.size - names.length;
  if (others > 0) names.push(`${others.toLocaleString("en-US")} more`);
  const limits = `${LIMITS.entries.toLocaleString("en-US")} files and ${LIMITS.bytes / 2 ** 20} MB`;
  const list = new Intl.ListFormat("en-GB").format(names);
  return `Nodes run in a copy of your folder, which leaves out ${list} to stay within ${limits}`;
}

export function noteOmissions(plan: CopyPlan | undefined, notify: Notify): void {
  const text = describeOmissions(plan);
  if (text !== null) notify("one-time note", `${text}.`);
}
