/**
 * What is told of a history's anomalies: one finding for each cause, which begins with the earliest anomaly.
 *
 * One fault breaks a model in many ways. A node that nobody tells anything reads old values, overwrites what it has not
 * seen, and has lists in an order of its own; Elle has a name for each. So what is found is sorted by why it happened.
 */
import {
  type Anomalies,
  type ClientOrder,
  type ElleAnalysis,
  getOrAdd,
  lazily,
  type Run,
  type Transaction,
  type TransactionAnalysis,
  type Validity,
  type Witness,
  type WitnessGroup,
} from "@gossip-glomers/checkers";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { Scene } from "./scene.ts";
import { silentFindings } from "./silent.ts";
import { type Told, tell } from "./story.ts";
import { explainUncheckedModels } from "./unchecked.ts";
import { explainUndecided, explainViolation } from "./violations.ts";

/** So many cases of a cause are told. */
const MOST_TOLD = 4;

/** What is told of a transaction by itself; all else may come of the same mistake. */
const BY_ITSELF: ReadonlySet<Witness["kind"]> = new Set(["internal", "aborted-read", "duplicate-element"]);

/** What one mistake led to. Stories are told when they are asked for, as it takes time to find out the cause. */
interface Group {
  readonly names: Set<string>;
  /** By whose answer they tell of, as one wrong answer may be an anomaly of several kinds. */
  readonly told: Map<Transaction, () => Told>;
  /** Everybody who was answered wrongly, as far as it is known. */
  readonly readers: Set<Transaction>;
  untold: number;
}

export function explainTransactions(
  run: Run,
  analysis: TransactionAnalysis,
  valid: Validity,
): readonly Finding[] {
  const { found, reported, prohibited, uncheckedModels, violated, undecided } = analysis;
  const scene = new Scene(run, found, violated?.guarantee.order ?? orderRequiredByElle(prohibited));
  if (violated !== null) return explainViolation(scene, violated);
  return [
    ...explainUncheckedModels(run, uncheckedModels),
    ...explainUndecided(scene, undecided),
    ...findingsOf(scene, found, reported, prohibited, valid),
  ];
}

/** The client order in which the requested models oblige a read to see earlier writes. */
function orderRequiredByElle(prohibited: ReadonlySet<string>): ClientOrder {
  if (prohibited.has("G-single-item-realtime")) return "realtime";
  return prohibited.has("G-single-item-process") ? "process" : "none";
}

function findingsOf(
  scene: Scene,
  analysis: ElleAnalysis,
  reported: Anomalies,
  prohibited: ReadonlySet<string>,
  valid: Validity,
): readonly Finding[] {
  const { run } = scene;
  const all = offencesIn(analysis, reported, prohibited).map(({ witnesses, ...alike }) => {
    const stories = witnesses
      .slice(0, MOST_TOLD)
      .map((anomaly) => ({ reader: anomaly.reader, story: lazily(() => tell(scene, anomaly)) }));
    const kind = witnesses.find((anomaly) => BY_ITSELF.has(anomaly.kind))?.kind ?? null;
    const explained = stories.find(({ story }) => story().mistake !== null);
    return { ...alike, witnesses, stories, mistake: explained?.story().mistake ?? kind };
  });
  // What is explained comes first, and gives a group its name. What is not may come of the first mistake.
  const explained = all.filter(({ mistake }) => mistake !== null);
  const groups = new Map<string | null, Group>();
  for (const { names, stories, witnesses, count, mistake } of new Set([...explained, ...all])) {
    const none = (): Group => ({ names: new Set(), told: new Map(), readers: new Set(), untold: 0 });
    const group = getOrAdd(groups, mistake ?? explained[0]?.mistake ?? null, none);
    for (const name of names) group.names.add(name);
    for (const { reader, story } of stories) getOrAdd(group.told, reader, () => story);
    for (const { reader } of witnesses) group.readers.add(reader);
    group.untold += count - witnesses.length;
  }
  // Names of which there is no story of their own are for what the first one tells.
  const [first] = groups.values();
  for (const name of reported.keys())
    if (!all.some(({ names }) => names.includes(name))) first?.names.add(name);
  const findings = [...groups.values()].flatMap((group) => findingOf(run, group));
  const silent = silentFindings(scene, analysis, reported, valid);
  return [...(findings.length === 0 ? untold(run, reported, valid) : findings), ...silent];
}

function findingOf(run: Run, { names, told, readers, untold }: Group): readonly Finding[] {
  const [kind = ""] = names;
  const stories = [...told.values()];
  const first = stories.find((story) => story().mistake !== null) ?? stories[0];
  const others = stories.filter((story) => story !== first).slice(0, MOST_TOLD - 1);
  if (first === undefined) return [];
  const opening = { ...first(), details: [phrase("detail-elle-names", { names: [...names] })], quotes: [] };
  return buildFindings(
    run,
    kind,
    "error",
    [opening, ...others],
    [],
    readers.size + untold - 1 - others.length,
  );
}

/** What is to be told, the earliest first. Cycles are told by pairs of transactions where there are any. */
function offencesIn(
  { findTwoCycles }: ElleAnalysis,
  reported: Anomalies,
  prohibited: ReadonlySet<string>,
): readonly WitnessGroup[] {
  const found = [...reported].flatMap(([name, cases]): readonly WitnessGroup[] => {
    const witnesses = cases.flatMap(({ witness }) => witness ?? []);
    witnesses.sort((one, other) => one.reader.completion.index - other.reader.completion.index);
    return witnesses.length === 0 ? [] : [{ names: [name], witnesses, count: witnesses.length }];
  });
  const isCycle = (name: string): boolean => /^G(0|1c|-|2)|-cycle-exists$/.test(name);
  const others = found.filter(({ names }) => !names.some(isCycle));
  const simple = [...reported.keys()].some(isCycle) ? [findTwoCycles(prohibited)] : [];
  const told = [...others, ...simple.filter(({ witnesses }) => witnesses.length > 0)];
  return told.length > 0 ? told : found;
}

/** What there is to say if no transactions can be shown that contradict each other. */
function untold(run: Run, reported: Anomalies, valid: Validity): readonly Finding[] {
  const [kind] = reported.keys();
  if (kind === undefined) return [];
  const [sentence, because] = UNTOLD[kind] ?? [phrase("long-cycle"), phrase("long-cycle-has-no-order")];
  return buildFindings(run, kind, valid === false ? "error" : "warning", [
    { headline: sentence, because: [because] },
  ]);
}

const UNTOLD: { readonly [kind: string]: readonly [sentence: Phrase, because: Phrase] | undefined } = {
  "empty-transaction-graph": [phrase("empty-transaction-graph"), phrase("maelstrom-on-empty-graph")],
  "cycle-search-timeout": [phrase("cycle-search-timeout"), phrase("advice-shorter-run")],
};
