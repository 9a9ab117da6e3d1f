/**
 * A line of code that keeps its indentation when it wraps. Wrapping to the margin would look like the end of
 * a Python block.
 */
import type { ComponentChildren, JSX } from "preact";

/** Must match `tab-size` in code.css. */
const TAB_COLUMNS = 2;

export function measureIndent(line: string): number {
  const indent = line.slice(0, line.length - line.trimStart().length);
  return indent.replaceAll("\t", " ".repeat(TAB_COLUMNS)).length;
}

interface Props {
  /** In columns. */
  readonly indent: number;
  /** The line without its indentation. */
  readonly children: ComponentChildren;
}

export function IndentedLine({ indent, children }: Props): JSX.Element {
  // The indentation is text and not only a margin, so that it is copied with the line.
  return (
    <span class="indented" style={`--indent:${indent}ch`}>
      <span class="indent">{" ".repeat(indent)}</span>
      {children}
    </span>
  );
}
