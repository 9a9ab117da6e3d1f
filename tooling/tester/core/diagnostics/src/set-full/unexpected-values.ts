/**
 * Explains values that a read should not contain: the value was never added, was added after the read, or its
 * add failed. These are errors, unless we use Maelstrom's verdict. A duplicate value in a read is always a
 * warning.
 */
import type { Identity, SetAnalysis, UnexpectedValue } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import { listEmbeddedNumbers } from "../evidence/carriers.ts";
import type { Finding } from "../finding/finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import { nodeValue, phrase } from "../wording/phrase.ts";
import type { UnexpectedValueKind } from "../wording/phrases/set-full.ts";

/** The order of the findings: the gravest first. */
const KINDS: readonly UnexpectedValueKind[] = [
  "value-nobody-sent",
  "read-before-sent",
  "failed-but-read",
  "duplicate-in-read",
];

/** @param missing the values that other findings report as missing */
export function explainUnexpectedValues(
  run: Run,
  { convergence, isByDefinition }: SetAnalysis,
  missing: ReadonlySet<Identity>,
): readonly Finding[] {
  // If a node turns 5 into "5" or [5], we already report 5 as missing. Do not also report an unexpected
  // value.
  const unexpected = [...convergence.impossible, ...convergence.duplicates].filter(
    ({ value }) => !listEmbeddedNumbers(value).some((number) => missing.has(number)),
  );
  const inventsNumbers = unexpected.some(
    ({ kind, value }) => kind === "value-nobody-sent" && typeof value === "number",
  );

  const findings: Finding[] = [];
  for (const kind of KINDS) {
    // If the node invents numbers, do not also report "read before sent". Clients add increasing numbers, so
    // some invented ones are later added by coincidence.
    if (kind === "read-before-sent" && inventsNumbers) continue;
    const cases = unexpected
      .filter((found) => found.kind === kind)
      .map((found) => () => explainValue(run, found));
    const isError = isByDefinition && kind !== "duplicate-in-read";
    const advice = isError ? [] : phrase("advice-maelstrom-does-not-notice");
    findings.push(...buildFindings(run, kind, isError ? "error" : "warning", cases, { advice }));
  }
  return findings;
}

function explainValue(run: Run, { kind, value, read, add }: UnexpectedValue): FindingCase {
  const { completion } = read;
  const node = run.operationEvents.get(completion.index)?.node ?? null;
  const steps = [replyStep(run, completion, { isWrong: true, isRootCause: true })];
  if (add !== undefined) steps.push(requestStep(run, add.invocation));
  if (add?.completion?.type === "fail") steps.push(replyStep(run, add.completion));

  return buildCase({
    headline: phrase("unexpected-value", { node, value: nodeValue(run, value), reason: kind }),
    at: completion.time,
    steps,
  });
}
