/** Copies the playground into `dist`. This is the last build step, after `bundle`. */
import { copyFileSync } from "node:fs";

copyFileSync(new URL(import.meta.resolve("@gossip-glomers/playground/page")), "dist/playground.html.br");
