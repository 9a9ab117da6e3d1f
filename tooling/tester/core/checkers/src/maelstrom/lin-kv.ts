/**
 * The two verdicts on lin-kv, and their results in the format of Knossos (MAELSTROM.md 10.6 and 13).
 *
 * Knossos removes all failed operations and accepts a read of nil in any state. It therefore misses a lost
 * key and a wrongly rejected cas. To get Knossos's verdict, we run our own check without these observations.
 * That verdict is never stricter than ours.
 */
import { type Datum, type DatumRecord, isVector, keyword, lazily, type Run } from "@gossip-glomers/trace";
import { formatValue } from "../datum/format.ts";
import { validityDatum } from "../datum/validity.ts";
import {
  checkRegister,
  type LinearizabilityOptions,
  type RegisterResult,
} from "../linearizability/check-register.ts";
import {
  addImplicitKey,
  type ClientRegisterOp,
  hasKeys,
  type RegisterHistory,
  splitByKey,
} from "../linearizability/client-ops.ts";
import { type BothVerdicts, mergeValidity, selectVerdict, type Verdict } from "../verdict.ts";

export interface LinKvOptions extends LinearizabilityOptions {
  readonly maelstromCompat?: boolean;
}

export interface LinearizabilityAnalysis {
  readonly kind: "linearizability";
  /** The run with a key in every value. For a history without keys, this makes a copy on first use. */
  readonly keyedRun: () => Run;
  /** The result for each key: Maelstrom's if `maelstromCompat` is set, otherwise ours. */
  readonly registers: readonly RegisterResult[];
  /** The results of the same keys under Maelstrom's verdict. */
  readonly maelstromRegisters: readonly RegisterResult[];
  /** Whether error replies and reads of nil were checked. Maelstrom's verdict ignores both. */
  readonly areObservationsChecked: boolean;
}

/**
 * Judges a history whose values are `[key value]`, or the history of a single register without keys.
 *
 * @returns `results {key {linearizable {…} timeline {…} valid?}}` and `failures [key …]`. An undecided key
 * makes the verdict unknown, unless another key is invalid.
 * @throws {MalformedOperationError} if only some values have a key, or a function is unknown
 */
export function checkLinearizableByKey(
  run: Run,
  options: LinKvOptions = {},
): Verdict<LinearizabilityAnalysis> {
  const { maelstromCompat = false } = options;
  const isKeyed = hasKeys(run.history);
  const checked = splitByKey(run.history, isKeyed).map((register) => checkBothWays(register, options));
  const definition = checked.map((both) => both.definition);
  const maelstrom = checked.map((both) => both.maelstrom);
  const analysis: LinearizabilityAnalysis = {
    kind: "linearizability",
    keyedRun: lazily(() =>
      isKeyed ? run : { ...run, history: addImplicitKey(run.history), hasImplicitKey: true },
    ),
    registers: maelstromCompat ? maelstrom : definition,
    maelstromRegisters: maelstrom,
    areObservationsChecked: !maelstromCompat,
  };
  const toVerdict = (registers: readonly RegisterResult[]): Verdict<LinearizabilityAnalysis> => ({
    valid: mergeValidity(registers.map(({ valid }) => valid)),
    result: resultRecord(registers, isKeyed),
    analysis,
  });
  if (checked.every((both) => both.definition === both.maelstrom)) return toVerdict(definition);
  return selectVerdict(
    { definition: toVerdict(definition), maelstrom: toVerdict(maelstrom) },
    maelstromCompat,
  );
}

/** Computes both our verdict and Maelstrom's, skipping the second search if the first implies its result. */
function checkBothWays(register: RegisterHistory, options: LinKvOptions): BothVerdicts<RegisterResult> {
  const definition = checkRegister(register, options);
  if (definition.valid === true || !register.ops.some(isIgnoredByKnossos)) {
    return { definition, maelstrom: definition };
  }
  const maelstrom = checkRegister(asKnossosSeesIt(register), options);
  const isRefutedAnyway = definition.valid === "unknown" && maelstrom.valid === false;
  return { definition: isRefutedAnyway ? maelstrom : definition, maelstrom };
}

function isIgnoredByKnossos({ end, expected }: ClientRegisterOp): boolean {
  return end.type === "fail" || (end.f === "read" && expected === null);
}

function asKnossosSeesIt({ key, ops }: RegisterHistory): RegisterHistory {
  const kept = ops.filter(({ end }) => end.type !== "fail");
  return { key, ops: kept.map((op) => (isIgnoredByKnossos(op) ? { ...op, expected: undefined } : op)) };
}

function resultRecord(registers: readonly RegisterResult[], isKeyed: boolean): DatumRecord {
  const results = new Map<Datum, Datum>();
  for (const register of registers) {
    const valid = validityDatum(register.valid);
    const linearizable = { "valid?": valid, ...knossosRecord(register, isKeyed) };
    results.set(register.key, { linearizable, timeline: { "valid?": true }, "valid?": valid });
  }
  const failures = registers.filter(({ valid }) => valid === false).map(({ key }) => key);
  return { results, failures };
}

/**
 * Formats a result like Knossos. `op` is the first completion that cannot be linearized. `previous-ok` is the
 * last successful completion before `op`. `configs` lists possible states at that point, and `final-paths`
 * shows why `op` is illegal in each state.
 */
function knossosRecord(register: RegisterResult, isKeyed: boolean): DatumRecord {
  const { valid, firstUnlinearizable, ops, configurations, reached } = register;
  if (valid === "unknown") return { cause: `not decided after ${configurations} steps` };
  const toRecord = (op: ClientRegisterOp | null): DatumRecord | null => op && opRecord(op, isKeyed);
  const configs = reached.map(({ value, last, pending }) => ({
    model: { value },
    "last-op": toRecord(last),
    pending: pending.map(toRecord),
  }));
  if (firstUnlinearizable === null) return { configs, "final-paths": [] };

  const op = toRecord(firstUnlinearizable);
  const earlier = ops.filter(
    ({ end, completedAt }) => end.type === "ok" && completedAt < firstUnlinearizable.completedAt,
  );
  return {
    op,
    "previous-ok": toRecord(lastToEnd(earlier)),
    "last-op": toRecord(lastToEnd(reached.flatMap(({ last }) => last ?? []))),
    configs,
    "final-paths": configs.map(({ model, "last-op": last }) => {
      const failedStep = { op, model: { msg: inconsistency(firstUnlinearizable, model.value) } };
      return last === null ? [failedStep] : [{ op: last, model }, failedStep];
    }),
  };
}

function inconsistency({ end, expected, excluded }: ClientRegisterOp, value: Datum): string {
  const attempt = excluded === undefined ? `${end.f} ${formatValue(expected ?? null)}` : "reject the cas";
  return `can't ${attempt}: the register is ${formatValue(value)}`;
}

function lastToEnd(ops: readonly ClientRegisterOp[]): ClientRegisterOp | null {
  let last: ClientRegisterOp | null = null;
  for (const op of ops) {
    if (last === null || op.end.index > last.end.index) last = op;
  }
  return last;
}

function opRecord({ end }: ClientRegisterOp, isKeyed: boolean): DatumRecord {
  const { process, type, f, value, index, time } = end;
  const withoutKey = isKeyed && isVector(value) ? (value[1] ?? null) : value;
  return { process: Number(process), type: keyword(type), f: keyword(f), value: withoutKey, index, time };
}
