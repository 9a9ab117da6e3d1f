/** The width and colours of the output. */
import { styleText } from "node:util";

/** The width of a report that is not written to a terminal. */
export const DEFAULT_COLUMNS = 100;

type Colour = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

/** Functions that colour a text, or return it unchanged if colours are off. */
export type Palette = Readonly<Record<Colour, (text: string) => string>>;

export interface Style {
  readonly columns: number;
  readonly palette: Palette;
  /** Set for `--json` and JUnit output, which programs read. */
  readonly omitsLegends?: boolean;
}

export function createStyle(colours: boolean, columns: number = DEFAULT_COLUMNS): Style {
  // The caller has decided whether to use colours, so Node must not ask stdout.
  const paint = (colour: Colour) => (text: string) =>
    colours ? styleText(colour, text, { validateStream: false }) : text;
  const palette = {
    bold: paint("bold"),
    dim: paint("dim"),
    red: paint("red"),
    green: paint("green"),
    yellow: paint("yellow"),
    cyan: paint("cyan"),
  };
  return { columns, palette };
}
