/** Flattens the findings into cases. A finding has one case per occurrence of its cause. */
import type { StoryCase, StoryStep, ValueRoutes } from "@gossip-glomers/diagnostics";
import { type Datum, isVector, printEdn, type Run } from "@gossip-glomers/trace";
import { joinWithAnd, pluralize } from "../../format.ts";
import type { PageData } from "../../page-data.ts";
import type { LoadedTrace } from "../embedded-trace.ts";
import type { Selection } from "../selection.ts";
import { createSourceCorrector, type SourceCorrector } from "../sources.ts";

export interface Case {
  /** The index of its finding. */
  readonly finding: number;
  /** Its index among the cases of that finding. */
  readonly index: number;
  readonly hasNext: boolean;
  readonly headline: string;
  readonly because: string;
  readonly steps: readonly StoryStep[];
  /** The value of a broadcast or set whose absence the case explains. */
  readonly missingValue: string | null;
  /** The value that the case is about, as a query to follow: `12` or `key:value`. */
  readonly value: string | null;
}

/** Until the trace is loaded, each finding has only its first case. */
export function listCases(data: PageData, trace: LoadedTrace | null): readonly Case[] {
  const correctSource = createSourceCorrector(trace?.run ?? null, data.code);
  return data.findings.flatMap(({ story }, finding) => {
    const others = trace?.cases[finding] ?? [];
    return [story, ...others.map(withHeadline)].map(({ headline, because, steps, phrases }, index) => ({
      finding,
      index,
      hasNext: index < others.length,
      headline,
      because,
      steps: steps.map((step) => nameAllKilledNodes(withSource(step, correctSource), steps, data)),
      missingValue: findMissingValue(phrases.headline),
      value: findMissingValue(phrases.headline) ?? (trace && findCaseValue(trace.run, steps)),
    }));
  });
}

/** A case from another node has its headline as its label. */
function withHeadline(other: StoryCase): StoryCase {
  return other.headline === "" ? { ...other, headline: other.label } : other;
}

/**
 * Returns the selected case, or else the first. A selected value takes precedence over a selected finding.
 */
export function selectCase(cases: readonly Case[], { value, finding, other }: Selection): Case | undefined {
  const caseOfValue = value === null ? undefined : cases.find(({ missingValue }) => missingValue === value);
  const casesOfFinding = cases.filter((candidate) => candidate.finding === (finding ?? 0));
  return caseOfValue ?? casesOfFinding[other ?? 0] ?? casesOfFinding[0] ?? cases[0];
}

function withSource(step: StoryStep, correctSource: SourceCorrector): StoryStep {
  const { source: cited, ...withoutSource } = step;
  if (cited === undefined || step.message === undefined) return step;
  const source = correctSource(step.message, cited);
  return source === undefined ? withoutSource : { ...step, source };
}

/** Rewrites a kill step to name all nodes killed at that time. The finding names only the first. */
function nameAllKilledNodes(step: StoryStep, steps: readonly StoryStep[], data: PageData): StoryStep {
  // A step without an operation is a node that exited by itself.
  if (step.role !== "killed" || step.operation === undefined) return step;
  const killed = data.kills.filter(({ at }) => at === step.at).map(({ node }) => node);
  const killSteps = steps.filter(({ role, at }) => role === "killed" && at === step.at);
  if (killed.length < 2 || killSteps.length > 1) return step;
  const nodes = killed.length === data.nodes.length ? `all ${killed.length} nodes` : listNodes(killed);
  return { ...step, sentence: `${nodes} are killed` };
}

const MAX_LISTED_NODES = 3;

/** `n0, n1 and n2`, or `4 nodes` */
function listNodes(nodes: readonly string[]): string {
  return nodes.length > MAX_LISTED_NODES ? `${nodes.length} nodes` : joinWithAnd(nodes);
}

/** Takes the value from the headline, because a diagram of the whole run also has other values. */
function findMissingValue(headline: StoryCase["phrases"]["headline"]): string | null {
  return headline?.id === "value-missing" ? headline.params.value : null;
}

/** Returns a query for the first written value in `steps` that the page can follow. */
function findCaseValue(run: Run, steps: readonly StoryStep[]): string | null {
  for (const { role, operation } of steps) {
    const op = operation === undefined ? undefined : run.operationEvents.get(operation)?.op;
    if (role !== "request" || op === undefined || op.f === "read") continue;
    const query = toQuery(op.value);
    if (query !== null) return query;
  }
  return null;
}

/** Converts a number or a key-value pair to a query. Returns null for other values. */
function toQuery(value: Datum): string | null {
  if (typeof value === "number") return String(value);
  if (!isVector(value) || value.length !== 2) return null;
  if (!value.every((part) => typeof part === "number" || typeof part === "string")) return null;
  return value.map((part) => (typeof part === "string" ? part : printEdn(part))).join(":");
}

/** Describes how many nodes, and how many messages carrying the case's value, the diagram omits. */
export function describeOmissions(
  routes: ValueRoutes,
  nodes: readonly string[],
  { steps, value }: Case,
): string | null {
  if (value === null) return null;
  const shownNodes = new Set(steps.flatMap(({ node, to }) => [node, to]));
  const shownMessages = new Set(steps.map(({ message }) => message));
  const nodeCount = nodes.filter((node) => !shownNodes.has(node)).length;
  const messageCount = routes.carriersOf(Number(value)).filter(({ id }) => !shownMessages.has(id)).length;
  const parts: string[] = [];
  if (nodeCount > 0) parts.push(pluralize(nodeCount, "node"));
  if (messageCount > 0) parts.push(pluralize(messageCount, "message"));
  return parts.length === 0 ? null : `${joinWithAnd(parts)} hidden`;
}
