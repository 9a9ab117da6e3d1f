import { join } from "node:path";

/** The folder of runs recorded by the real Maelstrom. Its `INDEX.md` lists the arguments for each run. */
export const MAELSTROM_RUNS: string = join(import.meta.dirname, "../corpus");
