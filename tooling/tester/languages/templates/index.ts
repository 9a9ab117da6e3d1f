import { join } from "node:path";

export const TEMPLATES_DIRECTORY: string = join(import.meta.dirname, "files");
