/** Finds the lines of an execution that are about the key or the lost value of a failure. */
import type { Subject } from "@gossip-glomers/diagnostics";
import { type ExecutedLine, groupBy } from "@gossip-glomers/history";
import { formatSource } from "../format.ts";

/** An offset or an index may equal a key. So a key counts only as a string, or in a variable that is named for it. */
const KEY_NAME = /key|^k$/i;

/** Returns the names of the line's variables that hold the subject. */
export function listSubjectNames({ values }: ExecutedLine, { key, value }: Subject): string[] {
  const holdsSubject = (name: string, text: string): boolean =>
    key === undefined ? text === value : text === `"${key}"` || (text === key && KEY_NAME.test(name));
  return values.filter(({ name, text }) => holdsSubject(name, text)).map(({ name }) => name);
}

/**
 * Leaves out a loop's other passes, if some are about the subject. A loop stays whole if one of its other passes has a
 * line that must be shown.
 */
export function keepSubjectPasses(
  lines: readonly ExecutedLine[],
  subject: Subject,
  isPinned: (line: ExecutedLine) => boolean,
): readonly ExecutedLine[] {
  const heads = lines.filter(({ action }) => action === "pass");
  let kept = lines;
  for (const loop of groupBy(heads, (head) => `${head.thread} ${formatSource(head)}`).values()) {
    const passes = splitIntoPasses(kept, loop);
    const others = passes.filter((pass) => !isAboutSubject(pass, subject));
    const dropped = new Set(others.flat());
    if (others.length === passes.length || [...dropped].some(isPinned)) continue;
    kept = kept.filter((line) => !dropped.has(line));
  }
  return kept;
}

/** The head may only have an index or a pair, from which the next line takes the key. */
function isAboutSubject(pass: readonly ExecutedLine[], subject: Subject): boolean {
  const naming = subject.key === undefined ? pass.slice(0, 1) : pass;
  return naming.some((line) => listSubjectNames(line, subject).length > 0);
}

/** The end of a loop is not recorded. Its last pass ends with the last line that an earlier pass ran, too. */
function splitIntoPasses(lines: readonly ExecutedLine[], heads: readonly ExecutedLine[]): ExecutedLine[][] {
  const headSet = new Set(heads);
  const passes: ExecutedLine[][] = [];
  for (const line of lines.filter(({ thread }) => thread === heads[0]?.thread)) {
    if (headSet.has(line)) passes.push([]);
    passes.at(-1)?.push(line);
  }
  const last = passes.pop();
  if (last === undefined) return [];
  const body = new Set(passes.flat().map(formatSource));
  const end = last.findLastIndex((line) => body.has(formatSource(line)));
  return [...passes, last.slice(0, end + 1)];
}
