/**
 * Collects the lines of a listing. Each line is added with its context: the conditions, loops and callers
 * around it. Loops are folded, so a listing normally shows one run (a *visit*) of each statement.
 */
import { type ExecutedLine, type Execution, isSameText } from "@gossip-glomers/trace";
import type { FoldCache } from "./dependences.ts";
import type { Excerpt } from "./fold-loops.ts";
import {
  changesState,
  contradicts,
  findStored,
  isSetup,
  skipsCode,
  toFoldKey,
  toOutcomeKey,
  writesState,
} from "./lines.ts";
import type { LineInExecution, Links } from "./links.ts";

export class Selection {
  readonly #folds: FoldCache;
  readonly #executions = new Set<Execution>();
  readonly #lines = new Set<ExecutedLine>();
  readonly #sites: LineInExecution[] = [];
  /** The statements that are already listed, by `toFoldKey` and `toOutcomeKey`. */
  readonly #keys = new Set<string>();

  constructor(folds: FoldCache) {
    this.#folds = folds;
  }

  get lines(): ReadonlySet<ExecutedLine> {
    return this.#lines;
  }

  has(execution: Execution): boolean {
    return this.#executions.has(execution);
  }

  addWhole(execution: Execution): void {
    this.#addLines(execution, this.#folds.fold(execution).lines);
  }

  /** Adds a line with its context, unless the listing would then have more than `maxSize` lines. */
  add({ execution, line }: LineInExecution, maxSize: number = Number.POSITIVE_INFINITY): void {
    const context = this.#folds.fold(execution).withContext(line);
    const added = [...context].filter((each) => !this.#lines.has(each));
    if (this.#lines.size + added.length <= maxSize) this.#addLines(execution, added);
  }

  /**
   * Adds up to `count` lines, preferring lines that compute or decide something. Each statement is listed
   * once, with one exception: a condition is listed again if it now skips a branch that it took before.
   */
  fill(sites: readonly LineInExecution[], count: number): void {
    const maxSize = this.#lines.size + count;
    for (const site of [...sites.filter(({ line }) => !onlyMovesData(line)), ...sites]) {
      if (this.#lines.size >= maxSize) return;
      const key = skipsCode(site.line) ? toOutcomeKey(site.line) : toFoldKey(site.line);
      if (!this.#keys.has(key)) this.add(site, maxSize);
    }
  }

  /**
   * Like `fill`, but chooses the statements from the end of each execution, taking the executions in turn.
   * Otherwise, the helpers that run first would use up `count` before any result is reached.
   */
  fillFromEnds(sites: readonly LineInExecution[], count: number): void {
    const ranked = [...Map.groupBy(sites, ({ execution }) => execution).values()].flatMap((own) =>
      own.map((site, index) => ({ site, distanceToEnd: own.length - index })),
    );
    const fromEnds = ranked.sort((a, b) => a.distanceToEnd - b.distanceToEnd).map(({ site }) => site);
    const chosen = new Selection(this.#folds);
    chosen.fill(fromEnds, count);
    // List each chosen statement at its first visit, where the reader first meets it.
    const visits = sites.filter(({ line }) => chosen.#keys.has(toFoldKey(line)));
    this.fill(visits, Number.POSITIVE_INFINITY);
  }

  /**
   * Adds the calls in each listed handler's own body, without the lines of the called functions. A reader
   * can notice a wrong or missing call only if the other calls are listed.
   */
  completeHandlers(): void {
    for (const execution of this.#executions) {
      if (execution.message === null || isSetup(execution, this.#folds.focus.run)) continue;
      const { lines } = this.#folds.fold(execution);
      const own = lines.filter(({ call }) => call !== undefined && call === lines[0]?.call);
      for (const line of own) {
        if (line.action === "call" && line.messages.length === 0) this.add({ execution, line });
      }
    }
  }

  /**
   * Adds the write that the wrong read saw. If another listed read has a different value than the listed
   * write above it, also adds the write that this read saw.
   */
  addLastWrites(links: Links): void {
    for (const write of this.#sites.flatMap((read) => links.listLastWrites(read))) this.#addVisit(write);
    const chosen = new Set(this.#lines);
    // Visit the reads in time order, because an added write may contradict later reads.
    this.#sites.sort((a, b) => (a.line.order ?? 0) - (b.line.order ?? 0));
    // The loop also visits the lines that it adds.
    for (const read of this.#sites) {
      for (const name of read.line.reads ?? []) {
        const writes = links.listWrites(read, name);
        const listed = writes.findLast(({ line }) => this.#lines.has(line));
        if (listed === undefined || !contradicts(read.line, findStored(listed.line, name))) continue;
        const last = findLastChange(writes.slice(writes.indexOf(listed)), name);
        if (last === undefined || contradicts(read.line, findStored(last.line, name))) continue;
        // Skip a read that is listed only as context for an added write. Otherwise each added write would
        // pull in the previous one.
        if (!chosen.has(read.line) && this.#isContextOfWrite(read, name)) continue;
        this.#addVisit(last);
      }
    }
  }

  /** Adds this exact visit of a line, even if loop folding chose another iteration. */
  #addVisit(site: LineInExecution): void {
    this.#folds.include(site.execution, site.line);
    this.add(site);
  }

  /** Whether the line is a listed write of the variable, or a call, condition or loop around one. */
  #isContextOfWrite({ execution, line }: LineInExecution, name: string): boolean {
    const folded = this.#folds.fold(execution);
    const writes = folded.lines.filter((each) => this.#lines.has(each) && each.writes?.includes(name));
    return writes.some((write) => folded.withContext(write).has(line));
  }

  /** Returns the excerpts in the order of time. */
  toExcerpts(): Excerpt[] {
    const excerpts = [...this.#executions].map((execution) => {
      const { lines, tree } = this.#folds.fold(execution);
      return { execution, lines: lines.filter((line) => this.#lines.has(line)), tree };
    });
    return excerpts.sort((a, b) => (a.lines[0]?.order ?? 0) - (b.lines[0]?.order ?? 0));
  }

  #addLines(execution: Execution, lines: readonly ExecutedLine[]): void {
    for (const line of lines) {
      this.#executions.add(execution);
      this.#lines.add(line);
      this.#sites.push({ execution, line });
      this.#keys.add(toFoldKey(line)).add(toOutcomeKey(line));
    }
  }
}

/**
 * Returns the last write that changed the variable, ignoring `writes[0]`. Some writes, such as Go's
 * `count++`, record no replaced value, so we also compare each write with the previous one.
 */
function findLastChange(writes: readonly LineInExecution[], name: string): LineInExecution | undefined {
  const texts = writes.map(({ line }) => findStored(line, name)?.text);
  return writes.slice(1).findLast(({ line }, previous) => {
    const before = texts[previous];
    const after = texts[previous + 1];
    return changesState(line) || (before !== undefined && after !== undefined && !isSameText(before, after));
  });
}

/** Whether a line only copies, calls or jumps, without sending a message or writing state. */
function onlyMovesData(line: ExecutedLine): boolean {
  const { action, messages } = line;
  return (
    (action === "copy" || action === "call" || action === "jump") &&
    messages.length === 0 &&
    !writesState(line)
  );
}
