import { join } from "node:path";

/** Runs that the real Maelstrom stored. `INDEX.md` lists the arguments of each. */
export const MAELSTROM_RUNS: string = join(import.meta.dirname, "../corpus");
