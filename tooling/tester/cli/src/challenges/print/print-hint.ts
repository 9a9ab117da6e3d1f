/** Implements `challenges --hint`: determines the part and the hint number, and prints that hint. */

import { PARTS, type Part } from "@gossip-glomers/challenges";
import { type Option, OptionError } from "@gossip-glomers/engine";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import type { Context } from "../../terminal/context.ts";
import { type ExitCode, exitCode } from "../../terminal/exit-code.ts";
import { createProgramTable } from "../assign/assign-programs.ts";
import { findChallenges } from "../assign/select-parts.ts";
import type { ChallengesOptions } from "../command-options.ts";
import { toOfficialPart } from "../course/course-order.ts";
import { readProgress } from "../progress.ts";
import { buildHintCommand, HINT_COUNT, renderHint } from "./render-task.ts";

/** A bare `--hint` has the value `true`. */
export const hintOption: Option<string | true | null> = {
  flags: "--hint [n]",
  description: `print hint n of ${HINT_COUNT} (the first by default) without running tests; if you name no part, uses your current part`,
  read: (reader) => reader.flag("--hint") || reader.optional("--hint", String),
};

/**
 * Prints a hint. If the command names no part, `value` may be a part, as in `--hint 3b`. A number is
 * ambiguous: `--hint 3` could mean challenge 3 or the third hint. We treat it as a hint number if that hint
 * exists and we know the user's current part.
 *
 * @throws {OptionError} if there is no such hint, or it is not clear which part is meant
 */
export async function printHint(
  value: string | true,
  options: ChallengesOptions,
  context: Context,
): Promise<ExitCode> {
  const { output } = context;
  const number = value === true ? 1 : Number(value);
  const isHintNumber = Number.isInteger(number) && number >= 1 && number <= HINT_COUNT;
  const named = PARTS.filter(({ id }) => options.ownIds.includes(id));
  if (options.hasParts) {
    const part = await chooseAmong(named, options, context);
    if (!isHintNumber) {
      throw new OptionError(
        `Challenge ${part.id} has hints 1 to ${HINT_COUNT}, and no hint "${value}". For the first: ${buildHintCommand(part)}`,
      );
    }
    output.print(renderHint(part, number, output));
    return exitCode.valid;
  }

  const namedByValue = value === true ? [] : findChallenges(value);
  const current = isHintNumber ? await findCurrentPart(named, options, context) : undefined;
  if (current !== undefined) {
    output.print(renderHint(current, number, output));
    if (namedByValue.length > 0 && !namedByValue.includes(current))
      output.print(`If you meant challenge ${value}: ${getCliName()} challenges ${value} --hint`);
  } else if (namedByValue.length > 0) {
    output.print(renderHint(await chooseAmong(namedByValue, options, context), 1, output));
  } else if (isHintNumber) {
    throw new OptionError(`Which part is the hint for? Name it, as in: ${getCliName()} challenges 3b --hint`);
  } else {
    throw new OptionError(
      `"${value}" is neither a part nor the number of a hint, from 1 to ${HINT_COUNT}. Name both, as in: ${getCliName()} challenges 3b --hint 2`,
    );
  }
  return exitCode.valid;
}

/**
 * Picks one part when the user names a whole challenge, such as 3. Prefers their current part, and defaults
 * to the first.
 */
async function chooseAmong(
  named: readonly Part[],
  options: ChallengesOptions,
  context: Context,
): Promise<Part> {
  const parts = [...new Set(named.map(toOfficialPart))];
  const [first] = parts;
  if (first === undefined) throw new Error("a hint needs a part");
  if (parts.length === 1) return first;
  return (await findCurrentPart(parts, options, context)) ?? first;
}

/**
 * Returns the part that the user is working on: the one after the last part that they have passed. Considers
 * only parts that have a program. Ignores earlier parts even if they are `changed` or `failed`. Users keep
 * extending one program, so their solution to 3e may now fail 3d.
 */
async function findCurrentPart(
  parts: readonly Part[],
  options: ChallengesOptions,
  context: Context,
): Promise<Part | undefined> {
  const ownIds = parts.filter(({ limit }) => limit !== null).map(({ id }) => id);
  const table = await createProgramTable({ ...options, ownIds, hasParts: false, list: true }, context);
  if (table === null) return undefined;
  const { statuses } = await readProgress(parts, table, options.store, context);
  const attempted = parts.filter(({ id }) => statuses.has(id));
  const lastPassed = attempted.findLastIndex(({ id }) =>
    ["passed", "changed"].includes(statuses.get(id) ?? ""),
  );
  return attempted[lastPassed + 1] ?? attempted.at(-1);
}
