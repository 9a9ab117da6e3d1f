/** Finds data and control dependences between the lines of one execution, after folding its loops. */
import { type ExecutedLine, type Execution, getOrAdd, type RunCode } from "@gossip-glomers/history";
import { type Excerpt, type Focus, foldLoops } from "./fold-loops.ts";
import { skipsCode, toOutcomeKey } from "./lines.ts";
import { Outline } from "./outline.ts";
import { restoreHeads } from "./restore-heads.ts";

/** Folds each execution once, so that all its listed lines come from the same loop iterations. */
export class FoldCache {
  readonly focus: Focus;
  readonly outline: Outline;
  readonly #folded = new Map<Execution, FoldedExecution>();

  constructor(focus: Focus, code: RunCode) {
    this.focus = focus;
    this.outline = new Outline(code);
  }

  /**
   * @param needed - a line to include, even if its loop iteration is unrelated to the failure. Only the first
   * call for an execution uses it, because the report may already list lines from that first result.
   */
  fold(execution: Execution, needed?: ExecutedLine): FoldedExecution {
    return getOrAdd(this.#folded, execution, () => {
      const excerpt = foldLoops(execution, this.focus);
      const certain = excerpt.lines.filter((line) => !excerpt.ambiguousLines.has(line));
      const isEnough = needed === undefined || certain.map(toOutcomeKey).includes(toOutcomeKey(needed));
      return new FoldedExecution(isEnough ? excerpt : foldLoops(execution, this.focus, needed), this.outline);
    });
  }
}

export class FoldedExecution implements Excerpt {
  readonly execution: Execution;
  readonly lines: readonly ExecutedLine[];
  readonly ambiguousLines: ReadonlySet<ExecutedLine>;
  readonly #outline: Outline;
  readonly #inputs = new Map<ExecutedLine, readonly ExecutedLine[]>();
  readonly #called = new Map<ExecutedLine, ExecutedLine[]>();
  readonly #assigned = new Map<ExecutedLine, readonly string[]>();

  constructor(excerpt: Excerpt, outline: Outline) {
    this.execution = excerpt.execution;
    this.lines = restoreHeads(excerpt, outline);
    this.ambiguousLines = excerpt.ambiguousLines;
    this.#outline = outline;
  }

  /** Returns the given lines and everything they depend on, nearest first. */
  slice(criteria: readonly ExecutedLine[]): ReadonlySet<ExecutedLine> {
    const slice = new Set(criteria);
    // Ignore the results of calls that are still on the stack. They return later, so their results cannot
    // affect `criteria`.
    const running = criteria.flatMap((line) => [...this.withContext(line)]);
    const runningScopes = new Set(running.map((line) => this.#outline.locate(line).scope));
    for (const line of slice) {
      const inputs = getOrAdd(this.#inputs, line, () => this.#listInputs(line));
      const results = this.#listResultLines(line).filter(
        (each) => !runningScopes.has(this.#outline.locate(each).scope),
      );
      for (const input of [...inputs, ...results]) slice.add(input);
    }
    return slice;
  }

  /** Returns the lines of the functions that a line calls directly. */
  #listCalled(line: ExecutedLine): ExecutedLine[] {
    return getOrAdd(this.#called, line, () => this.lines.filter((other) => this.#calls(line, other)));
  }

  /** Returns the lines that have decided whether a line ran, or with which values. */
  #listInputs(line: ExecutedLine): ExecutedLine[] {
    const { scope, names } = this.#outline.locate(line);
    const earlier = this.lines.slice(0, this.lines.indexOf(line));
    const inputs = earlier.filter((other) => {
      if (other.writes?.some((name) => line.reads?.includes(name))) return true;
      if (this.#outline.locate(other).scope !== scope) return false;
      const assigned = getOrAdd(this.#assigned, other, () => this.#listAssigned(other));
      return other.action === "guard" || assigned.some((name) => names.has(name));
    });
    return [...inputs, ...this.#listParents(line)];
  }

  /**
   * Returns `line` together with its callers and its enclosing conditions and loops. If `line` is a condition
   * that triggered a `return` or `continue`, also includes that statement.
   */
  withContext(line: ExecutedLine): ReadonlySet<ExecutedLine> {
    const context = new Set([line]);
    for (const member of context) {
      for (const parent of this.#listParents(member)) context.add(parent);
    }
    const isExit = (other: ExecutedLine): boolean =>
      other.action === "jump" &&
      other.file === line.file &&
      this.#outline.locate(other).blocks[0] === line.line;
    const exit = skipsCode(line) ? this.lines.find(isExit) : undefined;
    return exit === undefined ? context : context.add(exit);
  }

  #listParents(line: ExecutedLine): ExecutedLine[] {
    const { blocks } = this.#outline.locate(line);
    const earlier = this.lines.slice(0, this.lines.indexOf(line));
    // A resumed line depends on its first half, which ran before it was suspended.
    const numbers = line.isResumed ? [line.line, ...blocks] : blocks;
    const heads = numbers.flatMap(
      (number) =>
        earlier.findLast(
          (other) => other.line === number && other.file === line.file && other.action !== "lock",
        ) ?? [],
    );
    const caller = earlier.findLast((other) => this.#calls(other, line));
    return caller === undefined ? heads : [...heads, caller];
  }

  /**
   * If `line` uses a function's result, returns all executed lines of that function. Any of them may have
   * affected the result.
   */
  #listResultLines(line: ExecutedLine): ExecutedLine[] {
    const isPlainCall =
      line.action === "call" &&
      line.values.length + line.messages.length === 0 &&
      !line.assigns &&
      !line.writes;
    return isPlainCall ? [] : this.#listCalled(line);
  }

  /**
   * Ignores apparent calls to the handler itself. The line may just mention a message type that has the
   * handler's name.
   */
  #calls(caller: ExecutedLine, callee: ExecutedLine): boolean {
    if (!this.#outline.calls(caller, callee)) return false;
    return this.#outline.locate(callee).scope !== this.#outline.locate(this.lines[0] ?? caller).scope;
  }

  #listAssigned(line: ExecutedLine): string[] {
    const { action, assigns = [], values, messages } = line;
    if (action === "guard" || action === "lock" || (action === "pass" && assigns.length > 0))
      return [...assigns];
    const names = [...assigns, ...values.map(({ name }) => name.replace(/\[.*|^[^[]*\./g, ""))];
    // Assume that a library function without a result, such as `sort.Ints(list)`, changes its arguments.
    const isOpaque =
      names.length + messages.length === 0 && !line.writes?.length && this.#listCalled(line).length === 0;
    return isOpaque && action !== "branch" && action !== "check"
      ? [...this.#outline.locate(line).names]
      : names;
  }
}
