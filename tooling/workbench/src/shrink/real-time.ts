/**
 * Makes a run small that takes real time. Such a run waits more than it works, so many go on side by side. Each plays a part, picked
 * by chance, of the simplest run so far.
 *
 * What fails in real time does not always. So a part that has failed is repeated: one that fails half of the time is worth as much as one
 * that always does, and is four times as long.
 */

import { availableParallelism } from "node:os";
import type { Run } from "@gossip-glomers/checkers";
import { type TestOptions, testWords } from "@gossip-glomers/engine";
import { type Operation, printEdn } from "@gossip-glomers/history";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { Random, type Script, type ScriptedOperation, seconds } from "@gossip-glomers/simulator";
import type { RunResult } from "../run/run-case.ts";
import { calm, hurried, rounded, scripted, scriptIn, withLatency, withoutNode } from "./changes.ts";
import { scriptOf, timesNamed } from "./script-of-run.ts";
import type { Trials } from "./trials.ts";

const SIDE_BY_SIDE = 12 * availableParallelism();
const REPEATS = 4;

/** How often the smallest are repeated in the end. */
export const FINAL_REPEATS = 10;

/** While it takes so long to say a run, new ones that are smaller are tried, too. */
const LARGE = 800;

/** After so many runs in which nothing simpler failed, nothing will. */
const PATIENCE = 3 * SIDE_BY_SIDE;

export async function simplifyInRealTime(found: RunResult, trials: Trials): Promise<Repeated> {
  if (found.ending.kind === "crashed") return { ran: found, failures: null };
  const random = Random.fromSeed(found.seed).split("parts");
  const all = scripted(found.options, scriptOf(found.ending.judged.run, found.options));
  const known = knownOf(found, found.ending.judged.run);
  // What clients were told to do is seldom much, and what somebody looked for in it would be lost in another run.
  const mayStage =
    scriptIn(found.options).operations.length === 0 && known.successes.length > 0 && all.nodes.length > 1;
  let best = { ran: found, options: all, cost: Number.POSITIVE_INFINITY };
  const smallest: RunResult[] = [];
  let idle = 0;
  const draw = (): TestOptions =>
    mayStage && best.cost > LARGE && random.float() < 0.8
      ? targetedRun(all, known, random)
      : partOf(best.options, timesNamed(best.ran), random);
  const search = async (): Promise<void> => {
    for (; idle < PATIENCE && !trials.isOver; idle += 1) {
      let options = draw();
      for (let draws = 1; draws < 100 && sizeOf(options) >= best.cost; draws++) options = draw();
      if (sizeOf(options) >= best.cost) return;
      const candidate = { options, seed: found.seed };
      const size = sizeOf(options);
      if ((await trials.failure(candidate)) === null || size >= best.cost) continue;
      const again = (await trials.repeat(candidate, REPEATS)).filter(canPass);
      const cost = size / (again.length / REPEATS) ** 2;
      const [ran] = again;
      if (ran === undefined || cost >= best.cost) continue;
      best = { ran, options, cost };
      smallest.push(ran);
      idle = 0;
    }
  };
  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, search));
  // Of so many some were lucky four times. So the last few are tried once more.
  const tried = await Promise.all(smallest.slice(-3).map((ran) => repeated(ran, trials)));
  return tried.reduceRight((least, one) => (costOf(one) < costOf(least) ? one : least), {
    ran: found,
    failures: null,
  });
}

/** A run, and how many of `FINAL_REPEATS` failed again; null if nobody tried. */
export interface Repeated {
  readonly ran: RunResult;
  readonly failures: number | null;
}

async function repeated(ran: RunResult, trials: Trials): Promise<Repeated> {
  const failures = (await trials.repeat(ran, FINAL_REPEATS)).length;
  return { ran, failures: trials.isInterrupted ? null : failures };
}

function costOf({ ran, failures }: Repeated): number {
  return sizeOf(ran.options) / ((failures ?? 0) / FINAL_REPEATS) ** 2;
}

/** While a fault lasts, a right node may refuse what must be consistent. */
const MAY_REFUSE: readonly WorkloadName[] = ["lin-kv", "txn-list-append", "txn-rw-register"];

/** A run in which no read ever succeeds is invalid. So that a mended node passes, one of each kind must succeed before the first fault. */
function canPass({ ending, options }: RunResult): boolean {
  if (ending.kind === "crashed" || !MAY_REFUSE.includes(options.workload)) return true;
  const { history } = ending.judged.run;
  const begin = history.findIndex(({ process }) => process === "nemesis");
  const calmKinds = new Set(
    history.slice(0, begin < 0 ? history.length : begin).flatMap(({ f, type }) => (type === "ok" ? [f] : [])),
  );
  return history.every(({ f, process }) => process === "nemesis" || calmKinds.has(f));
}

/** Part of a run, perhaps on fewer nodes, and with less between. */
function partOf(whole: TestOptions, named: ReadonlySet<number>, random: Random): TestOptions {
  const perhaps = (chance: number, change: (options: TestOptions) => TestOptions, options: TestOptions) =>
    random.float() < chance ? change(options) : options;
  let part = whole;
  for (let fewer = random.choice([0, 0, 1, 2]); fewer > 0; fewer -= 1) {
    const idle = idleNodes(part, named);
    if (idle.length > 0) part = withoutNode(part, random.choice(idle));
  }
  part = someOf(part, named, random);
  part = perhaps(0.7, calm, part);
  part = perhaps(0.2, (options) => withLatency(options, random.choice([0, 10, 100])), part);
  part = perhaps(0.3, (options) => hurried(options, random.choice([0.5, 1, 2, 3])), part);
  return perhaps(0.5, (options) => rounded(options, random.choice([0, 1, 2])), part);
}

/** Some of the operations and faults. What the verdict names stays, and what came after it goes. */
function someOf(whole: TestOptions, named: ReadonlySet<number>, random: Random): TestOptions {
  const { operations, faults } = scriptIn(whole);
  // Often all of one kind can go, reads for instance.
  const chances = new Map(operations.map(({ f }) => [f, 0]));
  for (const f of chances.keys()) chances.set(f, random.choice([0, 0, 0.3, 0.6, 0.9]));
  const ofFaults = random.choice([0.5, 1]);
  const end = Math.max(...(named.size > 0 ? named : operations.map(({ at }) => at)));
  // Most of what matters has happened shortly before.
  const recent = end - seconds(random.choice([2, 4, 8, 16]));
  const isKept = (at: number, f: string): boolean =>
    named.has(at) || (at <= end && random.float() < (at < recent ? 0.05 : (chances.get(f) ?? 0)));
  return scripted(whole, {
    operations: operations.filter(({ at, f }) => isKept(at, f)),
    faults: faults
      .filter(({ from }) => from < end && random.float() < ofFaults)
      // What recovery ends anyway need not be ended before.
      .map((fault) => (fault.to < end ? fault : { ...fault, to: Number.POSITIVE_INFINITY })),
  });
}

/** Those of which the verdict says nothing. */
function idleNodes(options: TestOptions, named: ReadonlySet<number>): readonly string[] {
  const { nodes } = options;
  const busy = scriptIn(options).operations.filter(({ at }) => named.has(at));
  return nodes.filter((_, index) => busy.every(({ thread }) => thread % nodes.length !== index));
}

/** How long it takes to say, with something for each node and each second. */
function sizeOf(options: TestOptions): number {
  const { operations } = scriptIn(options);
  const lastSeconds = Math.max(0, ...operations.map(({ at }) => at / 1e9));
  // The first words are the same in all.
  return testWords(options).slice(4).join(" ").length + 20 * options.nodes.length + 4 * lastSeconds;
}

/**
 * A new run on two or three nodes. What a verdict names is often all that a bug needs, if it happens while the right node is in trouble. In real
 * time there are no hundreds of runs in which chance might bring that about, so it is staged.
 * One fault befalls them in turn, as nobody knows which of them leads. Shortly before it passes, when
 * the others have noticed, clients do again what the verdict names: the last of it at the victim, and what came before at the others.
 */
export function targetedRun(whole: TestOptions, known: Known, random: Random): TestOptions {
  const count = random.choice([2, 3, 3]);
  let small = scripted(random.float() < 0.7 ? calm(whole) : whole, { faults: [], operations: [] });
  while (small.nodes.length > count) small = withoutNode(small, random.choice(small.nodes));
  const { nodes } = small;
  const pause = random.choice([0, 0.1, 0.1]);
  const cast = castOf(known, random);
  const key = keyOf(random.choice(cast));
  const play = (moment: number, nodeOf: (isLast: boolean) => number): Script["operations"] =>
    cast.map((one, index) => {
      const alike = known.successes.filter((other) => other.f === one.f && keyOf(other) === key);
      const { f, value } = alike.length > 0 ? random.choice(alike) : one;
      return { f, value, at: seconds(moment + pause * index), thread: nodeOf(index === cast.length - 1) };
    });
  const harms = scriptIn(whole).faults;
  const fault = harms.length === 0 || random.float() < 0.2 ? null : random.choice(harms);
  // With all of them in turn a bug shows more often; with one alone the run is shorter.
  const turns =
    fault === null ? [] : random.shuffle([...nodes.keys()]).slice(0, random.choice([1, nodes.length]));
  return scripted(small, {
    faults: turns.flatMap((victim, turn) =>
      fault === null
        ? []
        : [{ ...fault, from: seconds(3 + 5 * turn), to: seconds(7 + 5 * turn), whom: [`n${victim}`] }],
    ),
    operations: [
      ...(fault === null || random.float() < 0.7 ? play(2.5, () => random.integer(nodes.length)) : []),
      ...turns.flatMap((victim, turn) =>
        play(6 + 5 * turn, (isLast) =>
          isLast ? victim : (victim + 1 + random.integer(nodes.length - 1)) % nodes.length,
        ),
      ),
    ],
  });
}

/** What the verdict names, or only the last of it, after something else: of two reads that differ it is a write that matters. */
function castOf({ named, successes }: Known, random: Random): readonly ScriptedOperation[] {
  const last = named.at(-1) ?? random.choice(successes);
  const others = successes.filter(({ f }) => f !== last.f);
  if (others.length === 0 || (named.length > 1 && random.float() < 0.3))
    return [...named.slice(-3, -1), last];
  return [random.choice(others), last];
}

/** Operations of the large run: those that the verdict names, and those that succeeded. */
interface Known {
  readonly named: readonly ScriptedOperation[];
  readonly successes: readonly ScriptedOperation[];
}

/** The operations of a run that a small one is made of. */
function knownOf(found: RunResult, run: Run): Known {
  const named = timesNamed(found);
  return {
    named: scriptOf(run, found.options).operations.filter(({ at }) => named.has(at)),
    successes: successesIn(run),
  };
}

/** What was asked, and done. */
function successesIn(run: Run): readonly ScriptedOperation[] {
  const asked = new Map<Operation["process"], Operation>();
  return run.history.flatMap((operation) => {
    const { process, type } = operation;
    if (type === "invoke") asked.set(process, operation);
    const begun = asked.get(process);
    return type !== "ok" || begun === undefined ? [] : [{ at: 0, thread: 0, f: begun.f, value: begun.value }];
  });
}

/** What an operation is about: `[key value]`, or the first step of a transaction, `[[:send key value] …]`. */
function keyOf({ value }: ScriptedOperation): string | null {
  if (!Array.isArray(value)) return null;
  const [first] = value;
  const key = Array.isArray(first) ? first[1] : value.length === 2 ? first : undefined;
  return key === undefined ? null : printEdn(key);
}
