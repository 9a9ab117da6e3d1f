/** Formats compile errors the way compilers do, so that editors can link to them. */
import { InvalidValue } from "@gossip-glomers/engine/data";
import { readProgramFile, toUserPath } from "./files/read-sources.ts";

export interface Diagnostic {
  /** Absolute. */
  readonly path: string;
  /** Lines and columns count from 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** Characters quoted on each side of the error column. The limit matters for minified files. */
const MAX_CONTEXT_LENGTH = 100;

export class CompileError extends InvalidValue {
  readonly diagnostics: readonly Diagnostic[];
  /** Text to print after the last diagnostic. */
  readonly advice: string | undefined;

  constructor(diagnostics: readonly Diagnostic[], advice?: string) {
    super(render(diagnostics, advice, (path) => path));
    this.diagnostics = diagnostics;
    this.advice = advice;
  }

  /** Returns the message with paths relative to the user's directory. */
  describe(directory: string): string {
    return render(this.diagnostics, this.advice, (path) => toUserPath(path, directory));
  }
}

/** Returns the line and the column of an offset in a text. */
export function locateOffset(text: string, offset: number): Pick<Diagnostic, "line" | "column"> {
  const lines = text.slice(0, offset).split("\n");
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

function render(
  diagnostics: readonly Diagnostic[],
  advice: string | undefined,
  formatPath: (path: string) => string,
): string {
  const lines: string[] = [];
  for (const diagnostic of diagnostics) {
    const { path, line, column, message } = diagnostic;
    lines.push(`${formatPath(path)}:${line}:${column}: ${message}`, ...quoteCode(diagnostic));
  }
  if (advice !== undefined) lines.push(advice);
  return lines.join("\n");
}

/** Returns the line of code, and a caret beneath its column. */
function quoteCode({ path, line, column }: Diagnostic): readonly string[] {
  const code = readLine(path, line);
  if (code.trim() === "") return [];
  const offset = column - 1;
  const before = expandTabs(code.slice(0, offset).slice(-MAX_CONTEXT_LENGTH));
  const after = expandTabs(code.slice(offset, offset + MAX_CONTEXT_LENGTH));
  const gutter = `  ${line}`;
  return [
    `${gutter} | ${before}${after}`.trimEnd(),
    `${" ".repeat(gutter.length)} | ${" ".repeat(before.length)}^`,
  ];
}

function expandTabs(text: string): string {
  return text.replaceAll("\t", "    ");
}

/** Returns "" if the line is missing, because the file may have changed since it was compiled. */
function readLine(path: string, line: number): string {
  try {
    const text = readProgramFile(path);
    return text.split(/\r?\n/)[line - 1] ?? "";
  } catch {
    return "";
  }
}
