/** What reads hold that they should not: values twice, and values that nobody gave. Maelstrom minds neither. */

import {
  type Call,
  getOrAdd,
  type Identity,
  identityOf,
  type Run,
  type SetHistory,
} from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import type { Oddity } from "./claims.ts";
import { numbersIn } from "./node-reads.ts";

/** @param missing values of which there is a story already: what has become a text, or part of a list, is missing and unexpected */
export function oddReads(
  run: Run,
  { reads, elements }: SetHistory,
  missing: ReadonlySet<Identity>,
): readonly Finding[] {
  const adds = new Map(elements.map(({ element, add }) => [identityOf(element), add]));
  const found = new Map<Oddity, Map<Identity, FindingCase>>();
  for (const { completion: read, values } of reads) {
    const seen = new Set<Identity>();
    for (const value of values) {
      const identity = identityOf(value);
      const add = adds.get(identity);
      const oddity = seen.size === seen.add(identity).size ? "duplicate-in-read" : oddityOf(read, add);
      if (oddity === undefined || numbersIn(value).some((one) => missing.has(one))) continue;
      const { invocation, completion } = add ?? {};
      const node = run.operationEvents.get(read.index)?.node ?? "A node";
      getOrAdd(
        getOrAdd(found, oddity, () => new Map<Identity, FindingCase>()),
        identity,
        () =>
          buildCase({
            headline: { kind: "shown-wrongly", node, value: historyValue(value), oddity },
            at: read.time,
            steps: [
              replyStep(run, read, { isWrong: true, isGuilty: true }),
              ...(invocation === undefined ? [] : [requestStep(run, invocation)]),
              ...(completion?.type === "fail" ? [replyStep(run, completion)] : []),
            ],
          }),
      );
    }
  }
  return [...found].flatMap(([oddity, anomalies]) =>
    buildFindings(
      run,
      oddity,
      "warning",
      [...anomalies.values()],
      phrase("advice-maelstrom-does-not-notice"),
    ),
  );
}

function oddityOf(read: Operation, add: Call | undefined): Oddity | undefined {
  if (add === undefined) return "value-nobody-sent";
  if (read.index < add.invocation.index) return "read-before-sent";
  return add.completion?.type === "fail" ? "failed-but-read" : undefined;
}
