/** One line of the user's source, with syntax colours if the page has a highlighter. */
import type { RunCode, SourceFile, SourceLocation } from "@gossip-glomers/trace";
import { type Context, createContext, type JSX } from "preact";
import { useContext } from "preact/hooks";
import { listSourceLines } from "../../code/describe-code.ts";
import type { Token } from "./highlight.ts";
import { IndentedLine } from "./indented-line.tsx";

type TokenLines = readonly (readonly Token[])[];
type Highlight = (source: SourceFile) => TokenLines;

/**
 * Only the stand-alone page provides a highlighter, because the parsers are large.
 */
export const Highlighter: Context<Highlight | null> = createContext<Highlight | null>(null);

const tokensBySource = new WeakMap<SourceFile, TokenLines>();

interface Props {
  readonly code: RunCode;
  readonly location: SourceLocation;
  /** The indentation to display instead of the line's own, in columns. */
  readonly indent: number;
}

export function SourceLine({ code, location: { file, line }, indent }: Props): JSX.Element {
  const highlight = useContext(Highlighter);
  const source = code.sources.find((candidate) => candidate.file === file);
  let tokens: readonly Token[] = [{ text: listSourceLines(code, file)[line - 1] ?? "", className: "" }];
  if (highlight !== null && source !== undefined) {
    const lines = tokensBySource.getOrInsertComputed(source, () => highlight(source));
    tokens = lines[line - 1] ?? [];
  }
  return (
    <IndentedLine indent={indent}>
      {tokens.map(({ text, className }, index) => (
        <span key={index} class={className}>
          {index === 0 ? text.trimStart() : text}
        </span>
      ))}
    </IndentedLine>
  );
}
