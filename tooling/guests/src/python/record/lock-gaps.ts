/** Describes a thread's pause between two critical sections. The runner detects such pauses in `gaps.py`. */
import type { LockGap, SourceLine } from "@gossip-glomers/history";
import type { Frame } from "./source-files.ts";

/**
 * Describes the gap between an unlock and the next lock. Also includes the call sites in their innermost
 * common caller. For example, in `if not has(v): add(v)`, `has` unlocks and `add` locks again, but the bug is
 * in the caller.
 */
export function describeGap(
  mutex: string,
  unlockStack: readonly Frame[],
  lockStack: readonly Frame[],
): LockGap | null {
  const [unlock] = unlockStack;
  const [lock] = lockStack;
  if (unlock === undefined || lock === undefined) return null;
  const gap = { mutex, unlock: toSourceLine(unlock), lock: toSourceLine(lock) };
  for (let depth = 1; ; depth++) {
    const before = unlockStack.at(-depth);
    const after = lockStack.at(-depth);
    if (before === undefined || after === undefined || !isSameFunction(before, after)) return gap;
    const haveSameCallee = isSameFunction(unlockStack.at(-depth - 1), lockStack.at(-depth - 1));
    if (before.line === after.line && haveSameCallee) continue;
    return {
      ...gap,
      ...(before !== unlock && { unlockCaller: toSourceLine(before) }),
      ...(after !== lock && { lockCaller: toSourceLine(after) }),
    };
  }
}

function isSameFunction(a: Frame | undefined, b: Frame | undefined): boolean {
  return a !== undefined && a.file === b?.file && a.functionLine === b.functionLine;
}

function toSourceLine({ file, line, text }: Frame): SourceLine {
  return { file, line, text };
}
