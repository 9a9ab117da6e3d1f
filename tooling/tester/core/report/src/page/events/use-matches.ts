import { useEffect, useState } from "preact/hooks";
import { compileFilter, type Searchable } from "./filter.ts";

/** The search yields to the browser this often, so that typing stays fluent in a run of any size. */
const TIME_SLICE_MS = 20;
const ROWS_PER_CLOCK_READ = 256;

export interface Matches<Row> {
  readonly rows: readonly Row[];
  /** False while `rows` holds only the first matches. */
  readonly isComplete: boolean;
}

interface Search<Row> extends Matches<Row> {
  readonly source: readonly Row[];
}

/** Filters rows in the background. Until the first slice is done, the previous matches stay on screen. */
export function useMatches<Row>(
  source: readonly Row[],
  query: string,
  toSearchable: (row: Row) => Searchable,
): Matches<Row> {
  const [search, setSearch] = useState<Search<Row> | null>(null);
  useEffect(() => {
    const matches = compileFilter(query);
    if (matches === null) {
      setSearch(null);
      return;
    }
    const found: Row[] = [];
    let next = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const searchSlice = (): void => {
      const deadline = performance.now() + TIME_SLICE_MS;
      while (next < source.length && performance.now() < deadline) {
        const batch = source.slice(next, next + ROWS_PER_CLOCK_READ);
        found.push(...batch.filter((row) => matches(toSearchable(row))));
        next += batch.length;
      }
      const isComplete = next === source.length;
      setSearch({ source, rows: [...found], isComplete });
      if (!isComplete) timer = setTimeout(searchSlice);
    };
    searchSlice();
    return () => clearTimeout(timer);
  }, [source, query]);
  return search?.source === source ? search : { rows: source, isComplete: true };
}
