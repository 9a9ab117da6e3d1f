/**
 * What there is to say of logs: one finding for each cause, the earliest first.
 *
 * Maelstrom counts symptoms. Where two messages got one offset, polls also skip, go back and lose messages; so of a key whose
 * offsets contradict each other only that is told. And a message that polls passed over is one fault, whether Maelstrom
 * counts it as a skip, a lost write, an unseen message or all three.
 */
import {
  type CasesByType,
  findObserver,
  type Identity,
  type KafkaAnalysis,
  type LogCase,
  type Unseen,
} from "@gossip-glomers/checkers";
import { buildFindings, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { phrase } from "../wording/phrase.ts";
import { isOddity } from "./claims.ts";
import { backwardsStory, clashStory, duplicateStory } from "./disorder.ts";
import { failureFindings } from "./failure.ts";
import { advise, Logs, named } from "./logs.ts";
import { type Missed, missedMessages, missedStory, skippedFirsts } from "./missed.ts";
import { shown } from "./shown.ts";

/** Stories are made of so many cases; of those after them only the number counts. */
const MOST_STORIES = 20;

export function explainKafka({
  log,
  anomalies,
  unseen,
  isUnseenCounted,
  failure,
}: KafkaAnalysis): readonly Finding[] {
  const logs = new Logs(log);
  const failed = failure === undefined ? [] : failureFindings(logs, failure);
  return [...failed, ...logFindings(logs, anomalies, unseen, isUnseenCounted ? "error" : "warning")];
}

/** @param unseenSeverity whether Maelstrom minds what was never seen, too; its early versions did not */
function logFindings(
  logs: Logs,
  kinds: CasesByType,
  unseen: Unseen | null,
  unseenSeverity: Finding["severity"],
): readonly Finding[] {
  const { run, analysis } = logs;
  const findings: Finding[] = [...hugeOffsets(logs)];
  if (kinds.size === 0 && unseen === null) {
    const stories = skippedFirsts(logs).map((one) => () => missedStory(logs, one));
    return [
      ...findings,
      ...buildFindings(
        run,
        "poll-skips-first",
        "warning",
        stories,
        phrase("advice-maelstrom-does-not-notice"),
      ),
    ];
  }
  const told = new Set<Identity>();
  const say = <Case extends Pick<LogCase, "key">>(
    kind: string | undefined,
    severity: Finding["severity"],
    cases: readonly Case[],
    story: (logs: Logs, one: Case) => FindingCase,
    before: ReadonlySet<Identity> = told,
  ): void => {
    const left = cases.filter(({ key }) => !before.has(key));
    const stories = left.slice(0, MOST_STORIES).map((one) => () => story(logs, one));
    findings.push(...buildFindings(run, kind ?? "", severity, stories, [], left.length - stories.length));
    for (const { key } of left) told.add(key);
  };
  const timeOf = ({ operations }: LogCase) => operations.at(-1)?.time ?? 0;
  const casesOf = (...names: readonly string[]) =>
    names.flatMap((name) => kinds.get(name) ?? []).sort((a, b) => timeOf(a) - timeOf(b));
  say("inconsistent-offsets", "error", casesOf("inconsistent-offsets"), clashStory);
  say("duplicate", "error", casesOf("duplicate"), duplicateStory);
  const backwards = ["int-nonmonotonic-poll", "nonmonotonic-poll"].filter((kind) => kinds.has(kind));
  say(backwards[0], "error", casesOf(...backwards), backwardsStory);
  const missed = missedMessages(logs, kinds, unseen);
  // Then polls themselves failed, and there may be a finding that says why.
  const isMute = [...analysis.acknowledgedReads.values()].every((read) => read.size === 0);
  // Of a message that one poll skipped and another one showed, it is not true that no poll ever did.
  const isSeen = ({ key, value }: Missed) => analysis.acknowledgedReads.get(key)?.has(value) === true;
  const isFirst = missed.slice(0, 1).some(isSeen);
  const before = new Set(told);
  for (const isSo of [isFirst, !isFirst]) {
    const alike = missed.filter((one) => isSeen(one) === isSo);
    const severity = alike[0]?.kind === "unseen" ? unseenSeverity : "error";
    // Where both are of the same keys, the first says enough.
    if (alike.some(({ key }) => !told.has(key)))
      say(isMute ? "nothing-polled" : alike[0]?.kind, severity, alike, missedStory, before);
  }
  say("G1a", "error", casesOf("G1a"), refusedStory);
  for (const kind of [...kinds.keys()].filter(isOddity))
    if (kind !== "empty-transaction-graph")
      say(kind, "error", casesOf(kind), (_, { key, values, operations }) =>
        logs.tell({ kind: "odd", oddity: kind }, { key, value: values[0] ?? null }, operations),
      );
  // Circles are symptoms, too: they are told where there is nothing else to tell.
  if (!findings.some((finding) => finding.severity === "error")) findings.push(...circles(logs, kinds));
  return findings.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

/** A message came into the log although its send was refused. */
function refusedStory(logs: Logs, { key, values: [value = null], operations }: LogCase): FindingCase {
  const it = { key, value };
  const node = logs.run.operationEvents.get(operations.at(-1)?.index ?? -1)?.node ?? "a node";
  const why = advise(phrase("advice-refusal-has-no-effect"));
  return logs.tell({ kind: "shows-refused-send", node, ...named(it) }, it, operations, why);
}

/** Sends and polls of which each should have come before the next; the smallest circle is told. */
function circles(logs: Logs, kinds: CasesByType): readonly Finding[] {
  const [kind, cases = []] = [...kinds].find(([name]) => name.startsWith("G1c")) ?? [...kinds][0] ?? ["", []];
  const [first] = cases.toSorted((a, b) => a.size - b.size);
  if (first === undefined) return [];
  const oddity = isOddity(kind) ? kind : "circle";
  const advice = phrase("advice-operations-form-cycle");
  const why = advise(oddity === "circle" ? advice : phrase("advice-maelstrom-calls-invalid"));
  const story = logs.tell({ kind: "odd", oddity }, { key: null, value: null }, first.operations, why);
  return buildFindings(logs.run, kind, "error", [story], [], cases.length - 1);
}

/** From about here on Maelstrom's analysis takes minutes, or for ever: for each key it fills a list from 0 to the highest offset. */
const HUGE = 1_000_000;

function hugeOffsets(logs: Logs): readonly Finding[] {
  const anomalies = [...logs.analysis.orders].flatMap(([key, { log }]): FindingCase[] => {
    const { offset = 0, values: [value = null] = [] } = log.at(-1) ?? {};
    if (offset < HUGE) return [];
    const headline = { kind: "has-offset", key: shown(key), value: shown(value), offset } as const;
    return [logs.tell(headline, { key, value }, findObserver(logs.analysis, key, value, offset))];
  });
  anomalies.sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  const advice = phrase("advice-avoid-huge-offsets");
  return buildFindings(logs.run, "huge-offset", "warning", anomalies, advice);
}
