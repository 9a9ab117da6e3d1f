/**
 * Decides what a short listing leaves out first. A line is worth more the more it does to a value: copying one is
 * worth little, and storing, sending or turning one away the most.
 */
import type { Subject } from "@gossip-glomers/diagnostics";
import type { ExecutedLine, LineAction, Run, RunCode } from "@gossip-glomers/history";
import { listValueNotes, quoteSource } from "./describe-code.ts";
import { listSubjectNames } from "./follow-subject.ts";
import { callsServer, hasFact, isNamed, isStore, isTurn } from "./lines.ts";
import type { Excerpt } from "./select-lines.ts";

const WORTH_BY_ACTION: { readonly [action in LineAction]: number } = {
  copy: 0,
  check: 0,
  jump: 1,
  call: 1,
  guard: 2,
  pass: 2,
  branch: 2,
  loop: 3,
  lock: 3,
  compute: 3,
};

/** For a store, a message to a node or a service, an early exit, and a loop without a pass. */
const EFFECT_WORTH = 4;

/** A recording without values, such as Rust's, shows only which way a handler went. Its conditions tell why. */
const BARE_CONDITION_WORTH = EFFECT_WORTH + 1;

/** In the handler that matters most, a line that looks up the key of the failure outranks any other effect. */
const KEY_BONUS = 2;

/** A row of values is worth this much less than its line. */
const NOTES_DISCOUNT = 2;

/** One row or more that a listing can do without: a line, or only the values beneath it. */
export interface Cut {
  readonly line: ExecutedLine;
  readonly part: "line" | "notes";
}

/** Returns the most dispensable first. Among equals, that is the farthest from its anchor. */
export function rankCuts(
  excerpts: readonly Excerpt[],
  code: RunCode,
  run: Run,
  subject: Subject,
): readonly Cut[] {
  const cuts: (Cut & { readonly worth: number; readonly distance: number })[] = [];
  const hasValues = code.executions.some(({ lines }) => lines.some(({ values }) => values.length > 0));
  for (const excerpt of excerpts) {
    const { lines, anchor, remoteness } = excerpt;
    // The story has the wrong reply already, so its row is better spent on how the value came about.
    const key = excerpt.isFollowed && onlyReplies(anchor, run) ? undefined : anchor;
    const inputs = findInputs(excerpt, code);
    const aftermath = findAftermath(excerpt, run);
    const keyUses = findKeyUses(excerpt, code, subject);
    for (const [index, line] of lines.entries()) {
      let worth = line === key ? EFFECT_WORTH + 1 : measureWorth(line, lines[index - 1], run);
      if (line.action === "branch" && !hasValues) worth = BARE_CONDITION_WORTH;
      // A loop picks a value from a collection, as an index does.
      if (line.action === "pass" && inputs.has(line)) worth = Math.max(worth, WORTH_BY_ACTION.compute);
      if (excerpt.ambiguousLines.has(line) && !isStore(line)) worth = Math.min(worth, WORTH_BY_ACTION.pass);
      if (inputs.has(line) || (line !== anchor && excerpt.cited.has(line) && callsServer(line, run)))
        worth += 1;
      if (aftermath.has(line)) worth += NOTES_DISCOUNT;
      worth -= remoteness;
      const distance = Math.abs(index - lines.indexOf(anchor));
      cuts.push({ line, part: "notes", worth: worth - NOTES_DISCOUNT, distance: lines.length + distance });
      if (keyUses.has(line) && remoteness === 0) worth += KEY_BONUS;
      const isPinned = isNamed(line) || hasFact(line) || (line === key && remoteness === 0);
      if (!isPinned) cuts.push({ line, part: "line", worth, distance });
    }
  }
  return cuts.sort((a, b) => a.worth - b.worth || b.distance - a.distance);
}

function onlyReplies(line: ExecutedLine, run: Run): boolean {
  const isPlain = line.action !== undefined && line.action !== "compute" && !isStore(line);
  return isPlain && line.messages.length > 0 && !callsServer(line, run);
}

function measureWorth(line: ExecutedLine, previous: ExecutedLine | undefined, run: Run): number {
  if (isStore(line) || callsServer(line, run) || line.action === "loop" || isExit(line, "guard"))
    return EFFECT_WORTH;
  // `if err != nil` says little, and the line that it leads to says much.
  const isExitBody = previous !== undefined && (isExit(previous, "guard") || isExit(previous, "check"));
  if (isExitBody && line.action !== "check") return EFFECT_WORTH;
  if (isTurn(line)) return EFFECT_WORTH - 1;
  const worth = line.action && WORTH_BY_ACTION[line.action];
  return worth ?? Number(line.values.length > 0 || line.messages.length > 0);
}

function isExit(line: ExecutedLine, action: "guard" | "check"): boolean {
  return line.action === action && isTurn(line);
}

/** Returns what the sender of a lost message did next, up to the jump by which it gave up or went on. */
function findAftermath({ lines, anchor }: Excerpt, run: Run): ReadonlySet<ExecutedLine> {
  const aftermath = new Set<ExecutedLine>();
  if (!anchor.messages.some((id) => run.drops.has(id))) return aftermath;
  const later = lines.slice(lines.indexOf(anchor) + 1).filter(({ thread }) => thread === anchor.thread);
  // The functions that build the message are listed after its line, and their returns decide nothing.
  const next = later.find((line) => isExit(line, "check") || line.messages.length > 0);
  const start = next?.messages.length === 0 ? later.indexOf(next) : 0;
  for (const line of later.slice(start)) {
    if (line.action === "copy") continue;
    if (line.messages.length > 0) break;
    aftermath.add(line);
    if (line.action === "jump") break;
  }
  return aftermath;
}

/** Returns the lines that compute a result from a variable in which an earlier line has put the key. */
function findKeyUses({ lines, anchor }: Excerpt, code: RunCode, { key }: Subject): ReadonlySet<ExecutedLine> {
  const names = new Set<string>();
  const mentionsKey = (text: string): boolean => listIdentifiers(text).some((name) => names.has(name));
  const uses = new Set<ExecutedLine>();
  for (const [index, line] of lines.entries()) {
    const hasResult = line.action === "compute" && listValueNotes(line, code).length > 0;
    // Filing the result under the key only repeats the reply, which the story has.
    const fillsReply = lines[index + 1] === anchor && line.values.some(({ name }) => mentionsKey(name));
    if (mentionsKey(quoteSource(code, line)) && hasResult && !fillsReply) uses.add(line);
    for (const name of listSubjectNames(line, { key })) names.add(name);
  }
  return uses;
}

/** A backward slice by names: the lines with a value for a variable that the anchor, a turn or such a line mentions. */
function findInputs({ lines, anchor }: Excerpt, code: RunCode): ReadonlySet<ExecutedLine> {
  const mentioned = new Set(listIdentifiers(quoteSource(code, anchor)));
  const inputs = new Set<ExecutedLine>();
  for (const line of lines.slice(0, lines.indexOf(anchor)).toReversed()) {
    const variables = line.values.flatMap(({ name }) => listIdentifiers(name).slice(0, 1));
    const isInput = variables.some((variable) => mentioned.has(variable));
    if (isInput && line.action !== "check") inputs.add(line);
    if (!isInput && !isTurn(line)) continue;
    for (const name of listIdentifiers(quoteSource(code, line))) mentioned.add(name);
  }
  return inputs;
}

function listIdentifiers(text: string): readonly string[] {
  return text.match(/[\p{L}_][\p{L}\p{N}_]*/gu) ?? [];
}
