/** Passes a test case to another thread. */
import { parseTestArguments, toTestArguments, type Workload } from "@gossip-glomers/engine";
import type { TestCase } from "./test.ts";

/** A structured clone would lose the classes of the keywords in a script, so options travel as arguments. */
export interface EncodedCase {
  readonly args: readonly string[];
  readonly programArgs: readonly string[];
  readonly seed: number;
}

export function encodeCase({ options, seed }: TestCase): EncodedCase {
  return { args: toTestArguments(options), programArgs: options.subject.args, seed };
}

export function decodeCase({ args, programArgs, seed }: EncodedCase, workload: Workload): TestCase {
  return { options: parseTestArguments(args, programArgs, undefined, workload), seed };
}
