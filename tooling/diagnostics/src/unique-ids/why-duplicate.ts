/** Why an id was given twice: what all ids are made of, how the nodes came by them, or else what they gave out besides. */

import { groupBy, type Run } from "@gossip-glomers/checkers";
import { describeOverwrite } from "../causes/service-updates.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Operand, operand, phrase } from "../wording/phrase.ts";
import type { Duplicate, Given, Why } from "./given.ts";
import { areDrawn, areFloats, holdTime } from "./made-of.ts";

/** The first that has something to say is told. */
const CAUSES: readonly Why[] = [areFloats, takenTwice, lackName, holdTime, areDrawn, killedBetween];

/** What holds for all ids is found out once, as there may be a hundred duplicates to explain. */
export function whyDuplicates(run: Run, all: readonly Given[]): (first?: Given, second?: Given) => Cause {
  const byText = groupBy(all, ({ text }) => text);
  const inTurn = all.toSorted((one, other) => one.time - other.time);
  const byNode = groupBy(inTurn, ({ node }) => node);
  const givers = [...byText.values()].filter((ids) => ids[1]).map((ids) => ids.map(({ node }) => node));
  return (first, second) => {
    if (first === undefined || second === undefined || first.node === "") return { claims: [] };
    if (all.length > 2 && byText.size === 1)
      return cause(
        { kind: "all-are-one", count: all.length },
        first.id === null ? phrase("advice-id-not-set") : undefined,
      );
    const [ones = [], others = []] = [byNode.get(first.node), byNode.get(second.node)];
    const duplicate = { run, first, second, all, givers, ones, others, isOne: first.node === second.node };
    for (const why of CAUSES) {
      const reason = why(duplicate);
      if (reason) return reason;
    }
    return duplicate.isOne ? gaveBefore(duplicate) : shareIds(duplicate);
  };
}

/** Nodes that take ids from a service, and take some twice: they write without cas, or ignore a refusal. */
function takenTwice({ run, first, second }: Duplicate): Cause | undefined {
  const changes = listServiceCalls(run).filter(({ type }) => type !== "read");
  for (const { node, number, time } of [first, second]) {
    const taken = changes.findLast((call) => call.node === node && call.receivedAt <= time);
    if (taken === undefined) continue;
    const {
      service,
      type,
      isOk: isDone,
      previousUpdate: previous,
      lastRead: seen,
      request,
      reply: answer,
      from,
      value,
    } = taken;
    const ids = { before: String(from ?? "nothing"), text: String(value), messages: [request.id, answer.id] };
    // An older block may have had the id.
    const isWanted = Number(from ?? 0) <= number && number <= Number(value);
    if (type === "cas" && !isDone && isWanted)
      return cause({ kind: "refused-and-used", service, node, ...ids }, phrase("advice-read-and-try-again"));
    const isOver = type === "write" && previous?.node !== node && previous?.value !== seen?.value;
    const claim = isOver ? describeOverwrite(taken) : undefined;
    if (claim !== undefined)
      return cause(claim, [phrase("advice-same-ids-reserved"), phrase("advice-cas-would-notice")]);
  }
  return undefined;
}

function lackName({ first: { id }, isOne }: Duplicate): Cause | undefined {
  const unset = typeof id === "string" && /(null|None|undefined|NaN|nil)|(^|[-_:.])[-_:.]\d+$/.exec(id);
  if (!unset || isOne) return undefined;
  const question = unset[1]
    ? phrase("advice-placeholder-for-name", { text: unset[1] })
    : phrase("advice-name-is-empty");
  return { claims: [], advice: [question, phrase("advice-name-known-after-init")] };
}

function killedBetween({ run, first: { node, time }, second, isOne }: Duplicate): Cause | false {
  const kill = allFaultSteps(run).find(
    (step) => step.role === "killed" && step.node === node && step.at > time && step.at < second.time,
  );
  return (
    isOne &&
    kill !== undefined &&
    cause({ kind: "killed-between", node, at: kill.at }, phrase("advice-add-incarnation-to-id"))
  );
}

/** So many ids show how a node makes them, unless they are long. */
const ENOUGH = 3;
const LONGEST = 12;

const operandsOf = (ids: readonly Given[]): readonly Operand[] => ids.map(({ id }) => operand(id));

const textOf = (ids: readonly Given[]): string => ids.map(({ text }) => firstWords(text, 2)).join(", ");

/** What a node gave out around an id that it repeated shows how it makes them. */
function gaveBefore({ ones, first, second }: Duplicate): Cause {
  const place = ones.indexOf(second);
  const ids = operandsOf(ones.slice(Math.max(0, place - ENOUGH), place + 2));
  const changes = ones.flatMap(({ text, time }, turn) => (text === ones[turn - 1]?.text ? [] : time));
  // The first second has begun before.
  const isSlow = changes.slice(2).every((time, turn) => time - (changes[turn + 1] ?? 0) > 8e8);
  const question =
    isSlow && changes.length > 2 && ones.length > 3 * changes.length
      ? phrase("advice-id-changes-once-a-second")
      : second.asked < first.time
        ? phrase("advice-concurrent-requests-same-counter")
        : typeof second.id === "number" || /^-?\d+$/.test(second.text)
          ? ones.every(({ number }) => number >= 2 ** 24 && Math.fround(number) === number)
            ? phrase("advice-id-is-32-bit-float")
            : phrase("advice-counter-wraps")
          : phrase("advice-counter-stands-still");
  return cause({ kind: "gave-before", node: second.node, ids }, question);
}

/** Who takes every third number gives out 0, 3, 6. */
const isSteady = ([one, two, three]: readonly Given[]): boolean =>
  one !== undefined && two !== undefined && three?.number === 2 * two.number - one.number;

/** Where two nodes give the same id, those before and after it show how each makes them. */
function shareIds({ all, givers, ones, others, first, second }: Duplicate): Cause {
  const around = (ids: readonly Given[], id: Given) => {
    const start = Math.max(0, ids.indexOf(id) - 1);
    return ids.slice(start, start + ENOUGH);
  };
  const lists = [around(ones, first), around(others, second)];
  const [fromIds = [], toIds = []] = lists.map(operandsOf);
  const [before = "", text = ""] = lists.map(textOf);
  const rows = { kind: "gave-around", from: first.node, fromIds, to: second.node, toIds } as const;
  const isShown = before === text || first.text.length <= LONGEST;
  const apart = Math.abs((ones[0]?.number ?? 0) - (others[0]?.number ?? 0));
  const areCounted = isShown && apart > 0 && lists.some(isSteady);
  const question =
    apart < new Set(all.map(({ node }) => node)).size
      ? phrase("advice-step-by-node-count")
      : phrase("advice-id-ranges-overlap");
  const isOnce = givers.every((nodes) => new Set(nodes).size === nodes.length);
  // Random numbers fall as often as they rise.
  const falls = ones.filter(({ text }, turn) => text < (ones[turn - 1]?.text ?? ""));
  const isSeeded = before === text && first.text.length > LONGEST && falls.length > ones.length / 4;
  const shared = { kind: "share-ids", nodes: [...new Set(givers.flat())], count: givers.length } as const;
  const seen = isShown ? [rows] : [];
  const guess = isSeeded ? phrase("advice-same-seed") : phrase("advice-ids-differ-between-nodes");
  const advice = areCounted ? question : isOnce ? guess : undefined;
  return { claims: [...seen, ...(isOnce ? [shared] : [])], advice };
}
