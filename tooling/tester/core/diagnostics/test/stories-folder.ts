import { join } from "node:path";

/** Stored runs, each with the report that it must get. */
export const STORIES: string = join(import.meta.dirname, "stories");
