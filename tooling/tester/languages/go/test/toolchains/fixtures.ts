import { join } from "node:path";

export const GO_FIXTURES: string = join(import.meta.dirname, "../fixtures");
