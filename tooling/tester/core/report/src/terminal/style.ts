/** The width and colours of the output. */
import picocolors from "picocolors";

/** The width of a report that is not written to a terminal. */
export const DEFAULT_COLUMNS = 100;

/** Functions that colour a text, or return it unchanged if colours are off. */
export type Palette = ReturnType<typeof picocolors.createColors>;

export interface Style {
  readonly columns: number;
  readonly palette: Palette;
  /** Set for `--json` and JUnit output, which programs read. */
  readonly omitsLegends?: boolean;
}

export function createStyle(colours: boolean, columns: number = DEFAULT_COLUMNS): Style {
  return { columns, palette: picocolors.createColors(colours) };
}
