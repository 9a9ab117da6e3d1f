/**
 * Groups all cases of one kind of problem into one finding. A faulty node may repeat its mistake ten thousand
 * times, so the first case is explained in full, the next few get a line each, and the rest are counted.
 *
 * The usual path of an explanation is: a `Cause` (cause.ts), a `FindingCase` (build-case.ts), a `Finding`.
 */

import { lazily, type Nanoseconds, type Run, type SourceLocation } from "@gossip-glomers/trace";
import { listOperationMessageIds } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import type { FindingKind } from "../finding/kinds.ts";
import { namesCause } from "../finding/proven-cause.ts";
import type { Step, StoryCase } from "../finding/story.ts";
import { renderStep } from "../finding/story.ts";
import { findTopic } from "../finding/topic.ts";
import type { OwnTraits } from "../finding/traits.ts";
import { addLogQuotes } from "../logs/about-message.ts";
import { completeStory } from "../steps/complete-story.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { type Advice, joinPhrases, listPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";

/** The explanation of one anomaly. */
export interface FindingCase {
  /** The symptom, as a sentence that can stand alone. */
  readonly headline: HeadlinePhrase;
  readonly because?: readonly Phrase[];
  readonly steps?: readonly Step[];
  /**
   * The key that this case is about. Messages about other keys are not added to the steps. Defaults to the
   * key in the headline.
   */
  readonly key?: string | undefined;
  /** A few words that distinguish this case in a list. The default is the headline. */
  readonly label?: Phrase;
  readonly at?: Nanoseconds;
  /** Null if no single node is at fault. The default is the node that received all of the operations. */
  readonly node?: string | null;
  readonly operations?: readonly number[];
  /** The default is the requests and replies of the operations. */
  readonly messages?: readonly number[];
  readonly details?: readonly Phrase[];
  /** The details that the story shows. The default is all of them. */
  readonly quotes?: readonly Phrase[];
  /** The source lines where an error was raised, or where goroutines raced or blocked. */
  readonly lines?: readonly SourceLocation[] | undefined;
  /** The finding takes `traits` and `signature` from its first case. */
  readonly traits?: OwnTraits | undefined;
  readonly signature?: string | undefined;
}

/** Explaining is slow and most readers look only at the first case, so a case may be computed on demand. */
export type LazyCase = () => FindingCase;

/** A finding's `details`, `operations` and `messages` cover this many cases, including the first. */
const MAX_DETAILED_CASES = 4;

/** A story lists this many further cases. The rest are only counted. */
const MAX_OTHER_CASES = 100;

interface FindingOptions {
  /** Advice that applies to all cases. It is shown once. */
  readonly advice?: Advice;
  /** The number of additional cases that the caller left out of `cases`. */
  readonly omittedCount?: number;
}

/**
 * Returns one finding for all cases, or none if there is no case.
 *
 * @param kind the stable name under which `--json` reports the finding
 * @param cases the clearest first
 */
export function buildFindings(
  run: Run,
  kind: FindingKind,
  severity: Finding["severity"],
  cases: readonly (FindingCase | LazyCase)[],
  { advice = [], omittedCount = 0 }: FindingOptions = {},
): readonly Finding[] {
  const lazyCases = cases.slice(0, MAX_OTHER_CASES + 1).map((source) => lazily(() => evaluateCase(source)));
  const first = lazyCases[0]?.();
  if (first === undefined) return [];
  const { headline, because = [], details = [], quotes: ownQuotes = details } = first;

  const otherCount = cases.length - 1 + omittedCount;
  const countNote = otherCount > 0 ? [phrase("more-findings", { count: otherCount })] : [];
  const summary = [headline, ...because, ...countNote, ...listPhrases(advice)];
  const storyBecause = joinPhrases(because, advice);

  const { topic, steps, quotes: stepQuotes } = completeCase(run, kind, first);
  // Add no log lines if the case already cites source lines or output, to avoid repetition.
  const hasOutput = first.lines?.length || ownQuotes.some(({ id }) => id === "detail-output");
  const evidence = hasOutput ? ownQuotes : addLogQuotes(run, topic, steps, [headline, ...because], ownQuotes);
  const quotes = [...evidence, ...stepQuotes];
  const node = findNode(run, first);
  const failedAt = (first.lines ?? []).map(({ file, line }) => ({ file, line }));
  const getDetailedCases = () => lazyCases.slice(0, MAX_DETAILED_CASES).map((getCase) => getCase());
  const getDetails = () => [...details, ...getDetailedCases().slice(1).map(getLabel)];

  // The getters explain further cases, which is slow, so they run only if the caller reads them.
  const finding: Finding = {
    kind,
    severity,
    summary: render(summary),
    story: {
      headline: render(headline),
      because: render(storyBecause),
      steps: steps.map((step) => renderStep(run, step)),
      ...(quotes.length === 0 ? {} : { quotes: quotes.map((quote) => render(quote)) }),
      ...(failedAt.length === 0 ? {} : { failedAt }),
      others: lazyCases.slice(1).map((getCase) => buildStoryCase(run, kind, getCase)),
      count: otherCount + 1,
      phrases: { headline, because: storyBecause, quotes },
    },
    ...(first.at === undefined ? {} : { at: first.at }),
    ...(node === null ? {} : { node }),
    ...(first.traits === undefined ? {} : { traits: first.traits }),
    ...(first.signature === undefined ? {} : { signature: first.signature }),
    get operations() {
      return getDetailedCases().flatMap(({ operations = [] }) => operations);
    },
    get messages() {
      return [...new Set(getDetailedCases().flatMap((detailed) => listMessageIds(run, detailed)))];
    },
    get phrases() {
      return { summary, details: getDetails() };
    },
    get details() {
      return getDetails().map((detail) => render(detail));
    },
  };
  return [finding];
}

/** Returns one finding for each node. Only the first few anomalies of a node are explained. */
export function buildFindingsByNode<Anomaly>(
  run: Run,
  kind: FindingKind,
  severity: Finding["severity"],
  anomalies: readonly Anomaly[],
  getNode: (anomaly: Anomaly) => string | undefined,
  explain: (anomaly: Anomaly) => FindingCase,
): readonly Finding[] {
  return [...Map.groupBy(anomalies, getNode).values()].flatMap((nodeAnomalies) => {
    const cases = nodeAnomalies.slice(0, MAX_DETAILED_CASES).map((anomaly) => () => explain(anomaly));
    return buildFindings(run, kind, severity, cases, { omittedCount: nodeAnomalies.length - cases.length });
  });
}

/** Computes a case, catching errors so that a bug in one explanation does not hide the others. */
function evaluateCase(source: FindingCase | LazyCase): FindingCase {
  try {
    return typeof source === "function" ? source() : source;
  } catch (error) {
    return {
      headline: phrase("case-unexplained"),
      because: [phrase("detail-error-message", { text: String(error) })],
    };
  }
}

/** Every field is a getter, so that a further case is explained only if somebody reads it. */
function buildStoryCase(run: Run, kind: FindingKind, getCase: LazyCase): StoryCase {
  return {
    get label() {
      return render(getLabel(getCase()));
    },
    get headline() {
      return render(getCase().headline);
    },
    get because() {
      return render(getCase().because ?? []);
    },
    get steps() {
      return completeCase(run, kind, getCase()).steps.map((step) => renderStep(run, step));
    },
    get phrases() {
      const { headline, because = [] } = getCase();
      return { label: getLabel(getCase()), headline, because };
    },
  };
}

function getLabel({ label, headline }: FindingCase): Phrase {
  return label ?? headline;
}

function completeCase(run: Run, kind: FindingKind, { headline, steps = [], key, signature }: FindingCase) {
  const named = findTopic(run, headline, steps);
  const topic = { ...named, key: key ?? named.key };
  return { topic, ...completeStory(run, steps, topic, namesCause(kind, signature)) };
}

function listMessageIds(run: Run, { messages, operations = [] }: FindingCase): readonly number[] {
  return messages ?? operations.flatMap((index) => listOperationMessageIds(run, index));
}

function findNode(run: Run, { node, operations = [] }: FindingCase): string | null {
  if (node !== undefined) return node;
  const nodes = new Set(operations.map((index) => run.operationEvents.get(index)?.node));
  const [onlyNode = null] = nodes;
  return nodes.size === 1 ? onlyNode : null;
}
