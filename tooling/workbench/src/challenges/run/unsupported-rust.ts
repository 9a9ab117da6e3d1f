/**
 * On some machines, such as a Mac, no Rust runs in virtual time. Each row could find that out and move by itself. But
 * rows in virtual time run one after another, and those of a process run side by side.
 */
import type { Context } from "../../cli/context.ts";
import { planProcessLaunch } from "../../program/cargo/plan-build.ts";
import { findToolchainNeed } from "../../program/cargo/run-cargo.ts";
import { printChoice } from "../../program/describe-program.ts";
import { applyFlags, NO_FLAGS } from "../../program/find/choose-program.ts";
import { withEnv } from "../../program/find/discovery/candidate.ts";
import { findRustGuest } from "../../program/process-form.ts";
import type { Assignment } from "../assign/assign-programs.ts";

/** Makes a process of each guest in Rust that its toolchain does not support, and says why. */
export async function moveUnsupportedRust(
  assignments: readonly Assignment[],
  context: Context,
): Promise<readonly Assignment[]> {
  const reasons = new Set<string>();

  async function move(assignment: Assignment): Promise<Assignment> {
    const { program } = assignment;
    const { args, env, build: ownBuild } = program.subject;
    const binary = ownBuild === undefined ? findRustGuest(program.subject, context.directory) : null;
    const need = binary && (await findToolchainNeed(binary));
    if (binary === null || need === null) return assignment;
    reasons.add(need.reason);
    const launch = withEnv(planProcessLaunch(binary, context.directory), env);
    // The entry stays, since it is that which is remembered, and which the user can name again.
    const { subject, build } = applyFlags(launch, args, NO_FLAGS);
    return { ...assignment, program: { ...program, subject, build } };
  }

  const moved = await Promise.all(assignments.map(move));
  for (const reason of reasons) printChoice(`Rust runs in real time here. ${reason}`, context);
  return moved;
}
