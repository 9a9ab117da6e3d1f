/** The entry point for tests: verifies everything that findings say against the raw trace. */
import type { TraceEvent } from "@gossip-glomers/trace";
import type { Finding } from "../../src/finding/finding.ts";
import type { StoryStep } from "../../src/finding/story.ts";
import { isAdvice, type Phrase } from "../../src/wording/phrase.ts";
import { render } from "../../src/wording/render.ts";
import { findOverlongStories } from "../story-limits.ts";
import { EXIT_HEADLINES } from "./exits.ts";
import { hasProof, verifyFact } from "./proofs.ts";
import {
  listCompletions,
  type RawMessage,
  type RawTrace,
  readRawTrace,
  type ValueDecoder,
} from "./raw-trace.ts";
import { findLaterSteps, findUndrawnOperations, findUnrelatedSteps } from "./relevance.ts";
import { verifySteps } from "./steps.ts";

export interface Verification {
  /** The number of facts that had a proof. */
  readonly proofCount: number;
  /** One line for each false fact, weak proof, false or irrelevant step, omission or overlong story. */
  readonly problems: readonly string[];
}

/** One case of a finding, as a reader gets it. */
interface ReportedCase {
  readonly facts: readonly Phrase[];
  readonly because: readonly Phrase[];
  readonly steps: readonly StoryStep[];
}

export function verifyFindings(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
  decodeValues: ValueDecoder,
): Verification {
  const raw = readRawTrace(events, decodeValues);
  const cases = findings.flatMap(listCases);
  const problems = [
    ...cases.flatMap((reported) => verifyCase(reported, raw)),
    ...cases.flatMap(({ steps }) => verifySteps(steps, raw)),
    ...cases.flatMap(({ steps }) => [...findLaterSteps(steps, raw), ...findUnrelatedSteps(steps, raw)]),
    ...cases.flatMap(findUndrawnNodes),
    ...findOverlongStories(findings),
  ];
  return { proofCount: cases.flatMap(({ facts }) => facts).filter(hasProof).length, problems };
}

/** Verifies only the facts, in a run whose nodes pass no values to each other. */
export function verifyFactsOf(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
): readonly string[] {
  const raw = readRawTrace(events, () => []);
  return findings.flatMap(listCases).flatMap((reported) => verifyCase(reported, raw));
}

function listCases({ story }: Finding): readonly ReportedCase[] {
  return [story, ...story.others].map(({ phrases, steps }) => {
    // A case that was merged from another node has its headline as its label.
    const headline = phrases.headline ?? ("label" in phrases ? phrases.label : []);
    const quotes = "quotes" in phrases ? phrases.quotes : [];
    return { facts: [headline, phrases.because, quotes].flat(), because: phrases.because, steps };
  });
}

function verifyCase({ facts, steps }: ReportedCase, raw: RawTrace): readonly string[] {
  const shown = facts.some(hasProof) ? listShownMessages(steps, raw) : [];
  return [
    ...facts.flatMap((fact) => verifyFact(fact, raw, shown)),
    ...findUnprovenAdvice(facts),
    ...findUndrawnOperations(facts, steps, raw),
  ];
}

function findUnprovenAdvice([headline, ...others]: readonly Phrase[]): readonly string[] {
  if (headline === undefined || !EXIT_HEADLINES.has(headline.id)) return [];
  return others
    .filter((fact) => isAdvice(fact) && !hasProof(fact))
    .map((fact) => `No proof: ${render(fact)}`);
}

/** The node that a cause blames must appear in the diagram, if there is one. */
function findUndrawnNodes({ because, steps }: ReportedCase): readonly string[] {
  const drawn = new Set<unknown>(steps.flatMap(({ node, to }) => [node, to]));
  const problems: string[] = [];
  for (const fact of steps.length === 0 ? [] : because) {
    const params: unknown = fact.params;
    const node = params instanceof Object && "node" in params ? params.node : undefined;
    if (typeof node === "string" && !drawn.has(node)) problems.push(`Not drawn: ${node}: ${render(fact)}`);
  }
  return problems;
}

/** A reply step names its client, so the request also counts as shown. */
function listShownMessages(steps: readonly StoryStep[], raw: RawTrace): readonly RawMessage[] {
  const ids = new Set(steps.map(({ message }) => message));
  const operations = new Set(steps.map(({ operation }) => operation));
  for (const { op, request } of listCompletions(raw)) {
    if (operations.has(op.index)) ids.add(request);
  }
  return raw.messages.filter(({ id }) => ids.has(id));
}
