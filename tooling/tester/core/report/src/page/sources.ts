/**
 * Corrects the source lines that the page cites for messages. If a handler returns its reply, the trace may
 * lack the true line. The recording has it, so we use that, as `cite-lines.ts` does for the terminal.
 */
import { type Run, type RunCode, type SourceLocation, typeOf } from "@gossip-glomers/trace";
import { type Context, createContext } from "preact";
import { formatSource } from "../format.ts";

/**
 * Returns the source line of a message, given the line that the trace cites. Returns undefined if uncertain.
 */
export type SourceCorrector = (
  message: number,
  cited: SourceLocation | undefined,
) => SourceLocation | undefined;

const keepSource: SourceCorrector = (_, cited) => cited;

/** Each run on the page provides its own corrector, because a shrunk run reuses message ids. */
export const Sources: Context<SourceCorrector> = createContext(keepSource);

/**
 * For a reply whose own line is uncertain, finds the line that returned a recorded reply of the same type.
 */
export function findSimilarReplyLine(run: Run, code: RunCode, id: number): SourceLocation | undefined {
  const reply = run.messages.get(id);
  if (reply === undefined) return undefined;
  for (const { node, lines } of code.executions) {
    // A line also lists the messages that it received, so check the sender.
    const isSimilar = (other: number): boolean => {
      const message = run.messages.get(other);
      return message?.src === node && typeOf(message) === typeOf(reply);
    };
    const line = lines.find(({ returnsReply, messages }) => returnsReply && messages.some(isSimilar));
    if (line !== undefined) return line;
  }
  return undefined;
}

export function createSourceCorrector(run: Run | null, code: RunCode | undefined): SourceCorrector {
  if (run === null || code === undefined) return keepSource;
  const recorded = new Map<number, SourceLocation>();
  const guesses = new Set<string>();
  for (const { node, lines } of code.executions) {
    for (const { file, line, messages } of lines.filter(({ returnsReply }) => returnsReply)) {
      // Skip the messages that the line received, which it lists too.
      for (const id of messages.filter((each) => run.messages.get(each)?.src === node)) {
        recorded.set(id, { file, line });
        const guess = run.messages.get(id)?.source;
        if (guess !== undefined) guesses.add(formatSource(guess));
      }
    }
  }
  return (message, cited) => {
    const isGuess = cited !== undefined && guesses.has(formatSource(cited));
    return recorded.get(message) ?? (isGuess ? undefined : cited);
  };
}
