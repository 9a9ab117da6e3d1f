/**
 * Builds a small scenario that aims at a known failure.
 *
 * The operations that a finding cites are often all that the bug needs, if they happen while the right node
 * is faulty. Real time allows too few runs for that to occur by chance, so it is scripted. One fault hits the
 * nodes in turn, because the leader is unknown. Shortly before each fault ends, when the other nodes have
 * noticed it, the clients repeat the cited operations: the last one at the faulty node, and the earlier ones
 * elsewhere. For a stale read during a partition, a scenario could be:
 *
 *     2.5s n0 write    3-7s cut n1     6s n2 write     6.1s n1 read
 *     2.6s n2 read     8-12s cut n0    11s n1 write    11.1s n0 read    and so on for n2
 */
import type { TestOptions } from "@gossip-glomers/engine";
import { type Operation, printEdn, type Run } from "@gossip-glomers/history";
import { type Random, type ScriptedFault, type ScriptedOperation, seconds } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-case.ts";
import { getScript, withoutNode, withReliableNetwork, withScript } from "./changes.ts";
import { extractScript, findCitedTimes } from "./extract-script.ts";

/** The time of the optional round of operations before any fault. */
const WARM_UP_AT_SECONDS = 2.5;
/** The timeline of the first turn. Each later turn is shifted by `TURN_SECONDS`. */
const FAULT_START_SECONDS = 3;
const OPERATIONS_AT_SECONDS = 6;
const FAULT_END_SECONDS = 7;
const TURN_SECONDS = 5;

// Heuristics for how often a scenario has each feature. They affect only how soon the search succeeds.
const RELIABLE_NETWORK_PROBABILITY = 0.7;
const NO_FAULT_PROBABILITY = 0.2;
const WARM_UP_PROBABILITY = 0.7;
const CITED_SEQUENCE_PROBABILITY = 0.3;

/** The operations of the original run from which a scenario is built. */
interface OperationPool {
  /** The operations that the first finding cites. */
  readonly cited: readonly ScriptedOperation[];
  readonly successes: readonly ScriptedOperation[];
}

export function collectOperations(found: CompletedRun, run: Run): OperationPool {
  const citedTimes = findCitedTimes(found);
  return {
    cited: extractScript(run, found.options).operations.filter(({ at }) => citedTimes.has(at)),
    successes: listSuccesses(run),
  };
}

/** Draws a scenario on two or three nodes. */
export function drawTargetedRun(original: TestOptions, pool: OperationPool, random: Random): TestOptions {
  const nodeCount = random.choice([2, 3, 3]);
  const base = random.float() < RELIABLE_NETWORK_PROBABILITY ? withReliableNetwork(original) : original;
  let small = withScript(base, { faults: [], operations: [] });
  while (small.nodes.length > nodeCount) small = withoutNode(small, random.choice(small.nodes));
  const { nodes } = small;

  const gapSeconds = random.choice([0, 0.1, 0.1]);
  const sequence = drawSequence(pool, random);
  const key = operationKey(random.choice(sequence));
  const operations: ScriptedOperation[] = [];
  // Adds the sequence once. Its operations are redrawn for a single key, so that they conflict.
  const addRound = (atSeconds: number, pickNode: (isLast: boolean) => number): void => {
    for (const [index, template] of sequence.entries()) {
      const similar = pool.successes.filter((op) => op.f === template.f && operationKey(op) === key);
      const { f, value } = similar.length > 0 ? random.choice(similar) : template;
      const thread = pickNode(index === sequence.length - 1);
      operations.push({ f, value, at: seconds(atSeconds + gapSeconds * index), thread });
    }
  };
  const pickAnyNode = (): number => random.integer(nodes.length);

  const originalFaults = getScript(original).faults;
  if (originalFaults.length === 0 || random.float() < NO_FAULT_PROBABILITY) {
    addRound(WARM_UP_AT_SECONDS, pickAnyNode);
    return withScript(small, { faults: [], operations });
  }

  const fault = random.choice(originalFaults);
  // Hitting every node in turn fails more often; hitting only one gives a shorter run.
  const targets = random.shuffle([...nodes.keys()]).slice(0, random.choice([1, nodes.length]));
  if (random.float() < WARM_UP_PROBABILITY) addRound(WARM_UP_AT_SECONDS, pickAnyNode);
  const faults: ScriptedFault[] = [];
  for (const [turn, target] of targets.entries()) {
    const offset = TURN_SECONDS * turn;
    const from = seconds(FAULT_START_SECONDS + offset);
    const to = seconds(FAULT_END_SECONDS + offset);
    faults.push({ ...fault, from, to, targets: [`n${target}`] });
    const pickOtherNode = (): number => (target + 1 + random.integer(nodes.length - 1)) % nodes.length;
    addRound(OPERATIONS_AT_SECONDS + offset, (isLast) => (isLast ? target : pickOtherNode()));
  }
  return withScript(small, { faults, operations });
}

/**
 * Draws either the last three cited operations, or the last one after an operation of another type. The
 * second form matters when a finding cites two reads that differ, and omits the write between them.
 */
function drawSequence({ cited, successes }: OperationPool, random: Random): readonly ScriptedOperation[] {
  const last = cited.at(-1) ?? random.choice(successes);
  const otherTypes = successes.filter(({ f }) => f !== last.f);
  if (otherTypes.length === 0 || (cited.length > 1 && random.float() < CITED_SEQUENCE_PROBABILITY))
    return [...cited.slice(-3, -1), last];
  return [random.choice(otherTypes), last];
}

/** Lists the invocations of the operations that succeeded. Their times and threads are placeholders. */
function listSuccesses(run: Run): readonly ScriptedOperation[] {
  const invocations = new Map<Operation["process"], Operation>();
  const successes: ScriptedOperation[] = [];
  for (const operation of run.history) {
    if (operation.type === "invoke") invocations.set(operation.process, operation);
    const invocation = invocations.get(operation.process);
    if (operation.type === "ok" && invocation !== undefined)
      successes.push({ at: 0, thread: 0, f: invocation.f, value: invocation.value });
  }
  return successes;
}

/** The key in `[key value]`, or in the first step of a transaction such as `[[:send key value] …]`. */
function operationKey({ value }: ScriptedOperation): string | null {
  if (!Array.isArray(value)) return null;
  const [first] = value;
  if (Array.isArray(first)) return first[1] === undefined ? null : printEdn(first[1]);
  return value.length === 2 && first !== undefined ? printEdn(first) : null;
}
