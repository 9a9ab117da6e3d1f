/**
 * Many anomalies of one kind as one finding: the first in full, the next few in a line each, the rest as a number.
 * A node that breaks its promise at every request breaks it ten thousand times, and nobody reads ten thousand lines.
 *
 * Every finding is made here, so that each names the messages and the node of its operations, whichever checker it is
 * of: a checker of histories knows neither.
 */

import { groupBy, lazily, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { operationMessageIds } from "../evidence/operations.ts";
import type { Finding } from "../finding.ts";
import { annotateLateArrivals, selectSteps, sortSteps } from "../steps/arrange.ts";
import { exchangeSteps, lastReceivedSteps, warnOfOtherRequests } from "../steps/context-steps.ts";
import { restartStepsWithin } from "../steps/fault-steps.ts";
import type { Step, StoryCase, StoryStep } from "../story.ts";
import { headlineIncludesCount } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { type Advice, listPhrases, type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { fitWordLimit } from "../wording/word-limit.ts";

/** One anomaly; its sentence should stand alone. */
export interface FindingCase {
  /** The headline of its story. */
  readonly headline: Phrase;
  /** Which step went wrong. */
  readonly because?: readonly Phrase[];
  readonly steps?: readonly Step[];
  /** What tells it from others of its kind, if they are told together; its sentence otherwise. */
  readonly label?: Phrase;
  readonly at?: Nanoseconds;
  /** Null if it is known to be no one node's; if not given, the node to which all of its operations went. */
  readonly node?: string | null;
  readonly operations?: readonly number[];
  /** If not given, the requests and replies of its operations. */
  readonly messages?: readonly number[];
  readonly details?: readonly Phrase[];
  /** What its sentences claim. */
  readonly claims?: readonly Claim[];
  /** The details that its story shows; all if not given. */
  readonly quotes?: readonly Phrase[];
}

/** An anomaly that takes time to tell. Most are never told, as hardly anybody asks for the fifth. */
type Untold = () => FindingCase;

/** Nobody who reads the others should lose them because of one that cannot be told. */
function toldIfPossible(anomaly: FindingCase | Untold): FindingCase {
  try {
    return typeof anomaly === "function" ? anomaly() : anomaly;
  } catch (error) {
    return {
      headline: phrase("case-unexplained"),
      because: [phrase("detail-error-message", { text: String(error) })],
    };
  }
}

/** How many anomalies a finding's `details` cover, the first included. */
const MOST_TOLD = 4;

/** So many at most have a story of their own, for a reader who asks for it. Of the others only the number counts. */
const MOST_CASES = 100;

/**
 * One finding for all anomalies of a kind, or none if there are none.
 *
 * @param advice what the reader should know or do, said once
 * @param unrecorded how many more there were that are known by their number alone
 */
export function buildFindings(
  run: Run,
  kind: string,
  severity: Finding["severity"],
  anomalies: readonly (FindingCase | Untold)[],
  advice: Advice = [],
  unrecorded = 0,
): readonly Finding[] {
  // Most readers look at the first alone, so the others are told when somebody asks for them.
  const cases = anomalies.slice(0, MOST_CASES + 1).map((one) => lazily(() => toldIfPossible(one)));
  const first = cases[0]?.();
  if (first === undefined) return [];
  const told = () => cases.slice(0, MOST_TOLD).map((tell) => tell());
  const others = anomalies.length - 1 + unrecorded;
  const more =
    others === 0 || headlineIncludesCount(first.headline) ? [] : [phrase("more-findings", { count: others })];
  const node = nodeIn(run, first);
  const { headline: sentence, because = [], details = [], quotes: own = details } = first;
  const steps = stepsOf(run, first);
  const added = steps.filter(({ message }) => !first.steps?.some((one) => one.message === message));
  const wrong = steps.find(({ isWrong }) => isWrong);
  const quotes = [...warnOfOtherRequests(run, added, wrong), ...own];
  const summary = [sentence, ...because, ...more, ...listPhrases(advice)];
  const withAdvice = fitWordLimit([...because, ...listPhrases(advice)]);
  const reasons = withAdvice.length > 0 ? withAdvice : because;
  const allDetails = () => [...details, ...told().slice(1).map(labelOf)];
  return [
    {
      kind,
      severity,
      summary: render(summary),
      story: {
        headline: render(sentence),
        because: render(reasons),
        steps: steps.map(renderStep),
        ...(quotes.length === 0 ? {} : { quotes: quotes.map((quote) => render(quote)) }),
        others: cases.slice(1).map((told) => caseOf(run, told)),
        count: others + 1,
        phrases: { headline: sentence, because: reasons, quotes },
      },
      ...(first.at === undefined ? {} : { at: first.at }),
      ...(node === null ? {} : { node }),
      claims: () => cases.flatMap((tell) => tell().claims ?? []),
      get operations() {
        return told().flatMap(({ operations = [] }) => operations);
      },
      get messages() {
        return [...new Set(told().flatMap((anomaly) => messagesIn(run, anomaly)))];
      },
      get phrases() {
        return { summary, details: allDetails() };
      },
      get details() {
        return allDetails().map((detail) => render(detail));
      },
    },
  ];
}

/**
 * Condenses the cases of each node on their own: which node it is, is what a person looks for first. There may be thousands of them, in
 * each of which the messages must be searched for, so that only a few are told.
 */
export function buildFindingsByNode<Case>(
  run: Run,
  kind: string,
  severity: Finding["severity"],
  cases: readonly Case[],
  nodeOf: (one: Case) => string | undefined,
  tell: (one: Case) => FindingCase,
): readonly Finding[] {
  return [...groupBy(cases, nodeOf).values()].flatMap((group) => {
    const told = group.slice(0, MOST_TOLD).map((one) => () => tell(one));
    return buildFindings(run, kind, severity, told, [], group.length - told.length);
  });
}

const labelOf = ({ label: brief, headline: sentence }: FindingCase): Phrase => brief ?? sentence;

function caseOf(run: Run, told: () => FindingCase): StoryCase {
  return {
    get label() {
      return render(labelOf(told()));
    },
    get headline() {
      return render(told().headline);
    },
    get because() {
      return render(told().because ?? []);
    },
    get steps() {
      return stepsOf(run, told()).map(renderStep);
    },
    get phrases() {
      const { headline: sentence, because = [] } = told();
      return { label: labelOf(told()), headline: sentence, because };
    },
  };
}

function renderStep(step: Step): StoryStep {
  return { ...step, sentence: render(step.phrase), phrase: step.phrase };
}

function stepsOf(run: Run, { steps = [], claims = [] }: FindingCase): readonly Step[] {
  const [headline] = claims;
  const isInside = steps.every(({ role, isGuilty }) => role === "answer" || isGuilty !== true);
  const key = headline !== undefined && "key" in headline ? headline.key : undefined;
  const asked = isInside ? exchangeSteps(run, steps, key) : [];
  const isBare = isInside && asked.length === 0 && steps.every(({ to }) => to === undefined);
  const more = [...restartStepsWithin(run, steps), ...(isBare ? lastReceivedSteps(run, steps, key) : asked)];
  const all = annotateLateArrivals(sortSteps(selectSteps([...steps, ...more])));
  // Where nothing else went wrong before it, the first wrong answer is the step to look at.
  const wrong = all.some(({ isGuilty }) => isGuilty) ? -1 : all.findIndex(({ isWrong }) => isWrong);
  return all.map((step, at) => (at === wrong ? { ...step, isGuilty: true } : step));
}

function messagesIn(run: Run, { messages, operations = [] }: FindingCase): readonly number[] {
  return messages ?? operations.flatMap((index) => operationMessageIds(run, index));
}

function nodeIn(run: Run, { node, operations = [] }: FindingCase): string | null {
  if (node !== undefined) return node;
  const nodes = new Set(operations.map((index) => run.operationEvents.get(index)?.node));
  const [only] = nodes;
  return nodes.size === 1 ? (only ?? null) : null;
}
