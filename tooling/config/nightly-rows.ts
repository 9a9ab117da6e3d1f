import { TestRunner } from "vitest";

/** The constraint makes TypeScript infer a tuple for each row, as it does in `test.each`. */
type TableRow = [] | NonNullable<unknown>;

/**
 * Returns these rows of a table, unless the run excludes the tag `nightly`. Vitest can tag only the whole
 * table.
 */
export function includeIfNightly<Row extends TableRow>(...rows: Row[]): Row[] {
  return TestRunner.matchesTags(["nightly"]) ? rows : [];
}
