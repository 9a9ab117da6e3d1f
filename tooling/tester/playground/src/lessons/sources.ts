/**
 * The source code and the example messages of each step. The build inlines them (see `scripts/sources.ts`).
 */
import { isReleasedCode } from "./released-code.ts";
import { getWorkload, listChallengeSteps, type Step } from "./steps.ts";

/** The files in `starters/`, by step. Only the first step of a challenge has one. */
declare const STARTERS: Readonly<Record<string, string>>;

/** The solutions of the parts in `packages/`, by step. */
declare const SOLUTIONS: Readonly<Record<string, string>>;

/** The bodies of a request and of its reply. */
export type ExampleExchange = readonly [request: object, reply: object];

declare const EXAMPLE_EXCHANGES: Readonly<Record<string, readonly ExampleExchange[]>>;

/** Matches a solution's header comment. The header names the part, and compares it with the previous part. */
const HEADER_COMMENT = /^\/\*\*.*?\*\/\n/s;

/** A step begins with the solution of the previous step of its challenge, if there is one. */
export function getStarterCode(step: Step): string {
  const previous = findPreviousStep(step);
  return previous === undefined
    ? getSource(STARTERS, step)
    : getSolution(previous).replace(HEADER_COMMENT, "");
}

function findPreviousStep(step: Step): Step | undefined {
  const steps = listChallengeSteps(step);
  return steps[steps.indexOf(step) - 1];
}

export function getSolution(step: Step): string {
  return getSource(SOLUTIONS, step);
}

export function isStarterCode(step: Step, code: string): boolean {
  if (code === getStarterCode(step) || isReleasedCode("starter", step.id, code)) return true;
  // In earlier releases, the starter code was the previous solution with its header comment left in.
  const previous = findPreviousStep(step);
  return previous !== undefined && isSolution(previous, code);
}

export function isSolution(step: Step, code: string): boolean {
  return code === getSolution(step) || isReleasedCode("solution", step.id, code);
}

function getSource(sources: Readonly<Record<string, string>>, { id }: Step): string {
  const source = sources[id];
  if (source === undefined) throw new Error(`the build found no file for step ${id}`);
  return source;
}

export function getExampleExchanges(step: Step): readonly ExampleExchange[] {
  return EXAMPLE_EXCHANGES[getWorkload(step)] ?? [];
}
