/** Draws a terminal's lines, with the few styles that a report uses. */
import { stripVTControlCharacters } from "node:util";
import { escapeText } from "./svg.ts";

const FONT_PX = 15;
const COLUMN_PX = 9;
const LINE_PX = 19;
const MARGIN_PX = 10;

/** The terminal is dark in both themes. Its border separates it from a dark page. */
const STYLE = `
text { font: ${FONT_PX}px Menlo, "DejaVu Sans Mono", "Liberation Mono", Consolas, monospace; fill: #e6edf3; }
.bold { font-weight: bold; fill: #fff; }
.dim { font-weight: normal; fill: #a5aeb8; }
.red { fill: #ff7b72; }
.cyan { fill: #56d4dd; }
`;

/** The classes that each SGR code of a report sets, and those that it clears. */
const SET_BY_CODE: Readonly<Record<string, string>> = { 1: "bold", 2: "dim", 31: "red", 36: "cyan" };
const CLEARED_BY_CODE: Readonly<Record<string, readonly string[]>> = {
  22: ["bold", "dim"],
  39: ["red", "cyan"],
};

const CONTROL_SEQUENCE = "\u001b[";

/**
 * Matches a run of ASCII words, or one non-ASCII character. Such a character may have a different width in a
 * fallback font.
 */
const GLYPHS = /[!-~]+(?: [!-~]+)*|\S/gu;

export function drawTerminal(title: string, lines: readonly string[]): string {
  const columns = Math.max(...lines.map((line) => stripVTControlCharacters(line).length));
  const width = columns * COLUMN_PX + 2 * MARGIN_PX;
  const height = lines.length * LINE_PX + 2 * MARGIN_PX;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${escapeText(title)}</title>`,
    `<style>${STYLE}</style>`,
    '<rect width="100%" height="100%" rx="6" fill="#161b22" stroke="#484f58"/>',
    ...lines.flatMap((line, index) => drawTerminalLine(line, MARGIN_PX + FONT_PX + index * LINE_PX)),
    "</svg>\n",
  ].join("\n");
}

function drawTerminalLine(line: string, y: number): readonly string[] {
  const shapes: string[] = [];
  const classes = new Set<string>();
  let column = 0;
  for (const [index, piece] of line.split(CONTROL_SEQUENCE).entries()) {
    const codeEnd = index === 0 ? -1 : piece.indexOf("m");
    if (index > 0) applyCode(piece.slice(0, codeEnd), classes);
    const text = piece.slice(codeEnd + 1);
    for (const { 0: glyphs, index: offset = 0 } of text.matchAll(GLYPHS)) {
      const x = MARGIN_PX + (column + offset) * COLUMN_PX;
      const style = classes.size === 0 ? "" : ` class="${[...classes].join(" ")}"`;
      shapes.push(`<text x="${x}" y="${y}"${style}>${escapeText(glyphs)}</text>`);
    }
    column += text.length;
  }
  return shapes;
}

function applyCode(code: string, classes: Set<string>): void {
  const set = SET_BY_CODE[code];
  const cleared = CLEARED_BY_CODE[code];
  if (set === undefined && cleared === undefined) throw new Error(`drawTerminal: unknown SGR code ${code}`);
  if (set !== undefined) classes.add(set);
  for (const name of cleared ?? []) classes.delete(name);
}
