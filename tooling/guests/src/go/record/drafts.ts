/** Executions while they are being recorded, and what the whole run has shown about their lines. */
import type {
  ExecutedLine,
  Execution,
  LineFact,
  LineRole,
  Nanoseconds,
  SourceLocation,
  Visit,
} from "@gossip-glomers/history";
import type { OwnFrame } from "../run/source-lines.ts";
import { compareDecoding } from "./dropped-keys.ts";

/** Go numbers its main goroutine 1. Nearly every program reads stdin there. */
export const MAIN_GOROUTINE = 1;

export interface DraftLine extends SourceLocation {
  /** The last line of a statement that has several. */
  readonly lastLine: number;
  readonly goroutine: number;
  /** On the simulator's clock, like all times of a draft. The trace's time begins after the setup. */
  readonly at: Nanoseconds;
  readonly role: LineRole;
  readonly values: ExecutedLine["values"][number][];
  readonly messages: number[];
  /** The facts about a call or an assertion hold only if it never succeeds, which `Tallies` knows in the end. */
  readonly facts: LineFact[];
  readonly visits: Visit[];
  hasFailedCall?: boolean;
  decoding?: { readonly shape: string; readonly input: string };
}

export interface Draft {
  readonly node: string;
  readonly at: Nanoseconds;
  readonly message: number | null;
  /** Whether it starts or configures the node. Its goroutines then serve other messages, too. */
  readonly isSetup: boolean;
  readonly lines: DraftLine[];
  /** How often each line has run, by `toLineKey`. */
  readonly counts: Map<string, number>;
  /** The latest visit of each goroutine to each line that has run too often to be listed in full. */
  readonly latestSurplus: Map<string, DraftLine>;
  omittedLineCount: number;
  crashedAt: Nanoseconds | null;
  /** The goroutines that have run for it, and have neither ended nor gone back to reading. */
  readonly running: Set<number>;
}

export function toLineKey({ file, line }: SourceLocation): string {
  return `${file}:${line}`;
}

export function covers({ file, line, lastLine }: DraftLine, location: SourceLocation): boolean {
  return file === location.file && line <= location.line && location.line <= lastLine;
}

interface Tally {
  count: number;
  failures: number;
}

/** Counts how often the call, or the type assertion, of each line has failed. */
export class Tallies {
  readonly #tallies = new Map<string, Tally>();

  add(location: SourceLocation, hasFailed: boolean): void {
    const key = toLineKey(location);
    const tally = this.#tallies.get(key) ?? { count: 0, failures: 0 };
    tally.count += 1;
    if (hasFailed) tally.failures += 1;
    this.#tallies.set(key, tally);
  }

  /** Returns 0 if the line has succeeded at least once. */
  countIfAllFailed(location: SourceLocation): number {
    const tally = this.#tallies.get(toLineKey(location));
    return tally !== undefined && tally.failures === tally.count ? tally.count : 0;
  }
}

export interface RunKnowledge {
  readonly calls: Tallies;
  readonly assertions: Tallies;
  /** The functions that have passed a message on for their caller. */
  readonly helpers: Set<OwnFrame>;
}

/** Returns the facts that rest on every execution of the line. */
export function listConstantFacts(line: DraftLine, known: RunKnowledge, until: Nanoseconds): LineFact[] {
  const facts = line.facts.filter(
    ({ kind }) => kind === "assertion-fails" && known.assertions.countIfAllFailed(line) > 0,
  );
  const count = line.hasFailedCall ? known.calls.countIfAllFailed(line) : 0;
  if (count > 1) facts.push({ kind: "call-always-fails", count, until });
  return facts;
}

export function finishDraft(draft: Draft, known: RunKnowledge, until: Nanoseconds): Execution {
  const { node, at, message, omittedLineCount, crashedAt } = draft;
  const decodings = draft.lines.map(
    ({ decoding }) => decoding && compareDecoding(decoding.shape, decoding.input),
  );
  const isMainOnlyReading =
    draft.lines.some(({ goroutine }) => goroutine !== MAIN_GOROUTINE) &&
    !draft.lines.some(({ goroutine, messages }) => goroutine === MAIN_GOROUTINE && messages.length > 0);

  const lines = draft.lines.map((draftLine, index): ExecutedLine => {
    const { file, line, goroutine, values, messages, visits } = draftLine;
    const facts = listConstantFacts(draftLine, known, until);
    facts.push(...draftLine.facts.filter(({ kind }) => kind === "not-encoded"));
    for (const name of decodings[index]?.droppedKeys ?? []) {
      // Many programs decode a message twice: first its type, and then the rest.
      if (!decodings.some((other) => other?.decodedKeys.has(name))) facts.push({ kind: "not-decoded", name });
    }
    const isPlumbing = (isMainOnlyReading && goroutine === MAIN_GOROUTINE) || isInHelper(draftLine, known);
    return { file, line, role: isPlumbing ? "plumbing" : draftLine.role, values, messages, facts, visits };
  });
  return {
    node,
    at,
    message,
    lines: mergeNeighbours(lines),
    omittedLineCount,
    crashedAt,
    hasEnded: draft.running.size === 0,
  };
}

/** One line may have several statements, and a loop's head is followed by its first iteration. */
function mergeNeighbours(lines: readonly ExecutedLine[]): ExecutedLine[] {
  const merged: ExecutedLine[] = [];
  for (const line of lines) {
    const previous = merged.at(-1);
    if (previous === undefined || toLineKey(previous) !== toLineKey(line)) {
      merged.push(line);
      continue;
    }
    merged[merged.length - 1] = {
      ...previous,
      values: removeRepeats([...previous.values, ...line.values]),
      messages: [...previous.messages, ...line.messages],
      facts: removeRepeats([...previous.facts, ...line.facts]),
      visits: [...previous.visits, ...line.visits],
    };
  }
  return merged;
}

function removeRepeats<Item>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

function isInHelper({ file, line }: SourceLocation, { helpers }: RunKnowledge): boolean {
  return [...helpers].some(
    ({ location, firstLine, lastLine }) => location.file === file && firstLine <= line && line <= lastLine,
  );
}
