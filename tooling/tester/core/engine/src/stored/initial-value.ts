/**
 * Our checkers assume that registers start at nil, and a history file does not record the actual initial
 * value. Many Jepsen tests start at 0, so we would reject their correct histories.
 *
 * An invalid history may contain an early read that returns a never-written value instead of nil. We then
 * recheck the history with that initial value, and the report suggests a fix.
 *
 * The recheck casts doubt on the verdict only if the value is a common default (0 or "") and no read returns
 * nil. Any other value remains an anomaly, as in Knossos and Elle.
 */
import { type Identity, identityOf, type Validity } from "@gossip-glomers/checkers";
import { type Finding, historyValue, phrase, plainFinding } from "@gossip-glomers/diagnostics";
import { type Datum, isVector, itemsOf, type Operation, wireJson } from "@gossip-glomers/trace";
import { hasKey } from "./validate-history.ts";

const COMMON_INITIAL_VALUES: readonly Datum[] = [0, ""];

/** An interpretation of a history in which the registers do not start at nil. */
interface AlternativeStart {
  readonly initialValue: Datum;
  readonly isLikely: boolean;
  /** An equivalent history whose registers start at nil, so that our checkers can judge it. */
  readonly history: readonly Operation[];
}

export interface InitialValueCheck {
  /** Whether the initial value is plausible, and the history may be valid with it. */
  readonly castsDoubt: boolean;
  readonly finding: Finding;
}

/**
 * Rechecks an invalid history with a guessed initial value. Returns null if the history suggests no such
 * value.
 */
export function checkAlternativeStart(
  history: readonly Operation[],
  workload: string,
  check: (history: readonly Operation[]) => Validity,
): InitialValueCheck | null {
  const alternative = findAlternativeStart(history, workload);
  if (alternative === null) return null;
  const valid = check(alternative.history);
  const initialValue = historyValue(alternative.initialValue);
  const fitsExample = workload === "lin-kv" && alternative.initialValue === 0 && !history.some(hasKey);
  const finding = plainFinding("initial-value", "warning", {
    headline: phrase(valid === false ? "invalid-from-either-start" : "depends-on-start", { initialValue }),
    because: [
      fitsExample
        ? phrase("advice-use-register-workload")
        : phrase("advice-write-initial-value", { initialValue }),
    ],
  });
  return { castsDoubt: alternative.isLikely && valid !== false, finding };
}

function findAlternativeStart(history: readonly Operation[], workload: string): AlternativeStart | null {
  if (workload === "lin-kv") return findRegisterStart(history);
  return workload === "txn-rw-register" ? findTxnStart(history) : null;
}

/** The evidence that a register history contains about its initial value. */
interface InitialValueEvidence {
  readonly keys: readonly Datum[];
  readonly hasNilRead: boolean;
  /** The first value in `COMMON_INITIAL_VALUES` that an early operation observed. */
  readonly commonValue: Datum | undefined;
  /** The first value that an early operation observed, although no write of it had been invoked. */
  readonly unwrittenValue: Datum | undefined;
}

/**
 * Looks at the values that early reads and cas operations observed. An operation is *early* if it began
 * before the first update of its key completed, so that it may have seen the initial value.
 */
function collectEvidence(history: readonly Operation[], isKeyed: boolean): InitialValueEvidence {
  const keys = new Map<Identity, Datum>();
  const updatedKeys = new Set<Identity>();
  const keysReadAsNil = new Set<Identity>();
  /** The processes whose current operation is early. */
  const earlyProcesses = new Set<Operation["process"]>();
  /** The `[key, value]` pair of every update invoked so far. */
  const invokedWrites = new Set<Identity>();
  let commonValue: Datum | undefined;
  let unwrittenValue: Datum | undefined;
  for (const { process, type, f, value } of history) {
    if (process === "nemesis" || type === "fail" || type === "info") continue;
    const [key = null, argument = null] = isKeyed && isVector(value) ? value : [null, value];
    const keyId = identityOf(key);
    keys.set(keyId, key);

    if (type === "invoke") {
      if (updatedKeys.has(keyId)) earlyProcesses.delete(process);
      else earlyProcesses.add(process);
      if (f !== "read") invokedWrites.add(identityOf([key, getWrittenValue(f, argument)]));
      continue;
    }

    if (f !== "read") updatedKeys.add(keyId);
    if (f === "write") continue;
    const observed = getObservedValue(f, argument);
    if (observed === null) keysReadAsNil.add(keyId);
    if (!earlyProcesses.has(process) || keysReadAsNil.has(keyId)) continue;
    if (COMMON_INITIAL_VALUES.includes(observed)) commonValue ??= observed;
    if (!invokedWrites.has(identityOf([key, observed]))) unwrittenValue ??= observed;
  }
  return { keys: [...keys.values()], hasNilRead: keysReadAsNil.size > 0, commonValue, unwrittenValue };
}

/** The argument of a cas is `[from to]`. A cas writes `to`, and a successful cas has observed `from`. */
function getWrittenValue(f: string, argument: Datum): Datum {
  return f === "cas" ? (itemsOf(argument)?.[1] ?? null) : argument;
}

function getObservedValue(f: string, argument: Datum): Datum {
  return f === "cas" ? (itemsOf(argument)?.[0] ?? null) : argument;
}

/** Guesses the registers' initial value, and prepends a write of that value to each key. */
function findRegisterStart(history: readonly Operation[]): AlternativeStart | null {
  const isKeyed = history.some(hasKey);
  const { keys, hasNilRead, commonValue, unwrittenValue } = collectEvidence(history, isKeyed);
  const isLikely = commonValue !== undefined && !hasNilRead;
  const initialValue = isLikely ? commonValue : unwrittenValue;
  if (initialValue === undefined) return null;

  const initialWrites: Operation[] = [];
  for (const key of keys) {
    const value = isKeyed ? [key, initialValue] : initialValue;
    const invocation: Operation = { index: 0, time: 0, type: "invoke", process: 0, f: "write", value };
    initialWrites.push(invocation, { ...invocation, type: "ok" });
  }
  return {
    initialValue,
    isLikely,
    history: [...initialWrites, ...history].map((op, index) => ({ ...op, index })),
  };
}

/**
 * Looks for an initial value in a transactional history: one that is read but never written. Every read of it
 * must have seen the initial state, so replacing it with nil gives an equivalent history.
 */
function findTxnStart(history: readonly Operation[]): AlternativeStart | null {
  const readValues = new Set<Datum>();
  const writtenValues = new Set<Datum>();
  for (const { process, type, value } of history) {
    if (process === "nemesis") continue;
    for (const microOp of itemsOf(value) ?? []) {
      const [f = null, , argument = null] = itemsOf(microOp) ?? [];
      if (wireJson(f) === "w") writtenValues.add(argument);
      else if (type === "ok") readValues.add(argument);
    }
  }
  const unwritten = [...readValues].filter((value) => typeof value !== "object" && !writtenValues.has(value));
  const commonValue = COMMON_INITIAL_VALUES.find((value) => unwritten.includes(value));
  const initialValue = commonValue ?? unwritten[0];
  if (initialValue === undefined || readValues.has(null)) return null;

  function renameToNil(microOp: Datum): Datum {
    const [f = null, key = null, argument] = itemsOf(microOp) ?? [];
    return argument === initialValue ? [f, key, null] : microOp;
  }
  const renamed = history.map((op) => ({ ...op, value: itemsOf(op.value)?.map(renameToNil) ?? op.value }));
  return { initialValue, isLikely: commonValue !== undefined, history: renamed };
}
