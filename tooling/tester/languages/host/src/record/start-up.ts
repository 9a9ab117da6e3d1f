/**
 * Finds where a node's start-up code was last seen, if a handler is missing although the source registers it.
 * A script's top-level statements are not recorded, so we cannot prove that the registration never ran.
 */
import type { SourceLocation } from "@gossip-glomers/trace";
import { covers, type Draft, type DraftLine, listCallers } from "./drafts.ts";

export interface MissingHandler {
  readonly node: string;
  /** The lines that appear to register the handler. */
  readonly registrations: readonly SourceLocation[];
}

/**
 * Finds the last start-up line that precedes the registration, adds a fact to it, and returns it.
 * Returns undefined if the registration ran.
 */
export function labelUnreachedRegistration(
  drafts: readonly Draft[],
  { node, registrations }: MissingHandler,
): DraftLine | undefined {
  const [registration] = registrations;
  // Use the executions of the node's process that crashed.
  const process = drafts.find((draft) => draft.node === node && draft.crashedAt !== null)?.siblings ?? [];
  const statements = new Set(process.flatMap(({ counts }) => [...counts.keys()]));
  const hasRun = (location: SourceLocation) => statements.values().some((each) => covers(each, location));
  if (registration === undefined || registrations.some(hasRun)) return undefined;

  const startUp = process.find(({ lines }) => lines.length > 0);
  if (startUp?.message !== null) return undefined;
  // Each thread's last line, and its callers, show how far the start-up code got.
  const lastByThread = new Map(startUp.lines.map((line) => [line.thread, line]));
  const stacks = [...lastByThread.values()].map((line) => [line, ...listCallers(line)]);
  const linesAbove = stacks
    .flat()
    .filter(({ statement }) => statement.file === registration.file && statement.line < registration.line)
    .sort((a, b) => a.statement.line - b.statement.line);
  // If the registration is in another function or file, use the outermost call of the main thread.
  const line = linesAbove.at(-1) ?? stacks[0]?.at(-1);
  line?.facts.push({ kind: "precedes-registration", ...registration });
  return line;
}
