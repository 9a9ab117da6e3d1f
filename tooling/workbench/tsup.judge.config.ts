/**
 * Builds the CLI without the playground, for the solutions' `maelstrom` task. The playground contains all six
 * solutions, so with the full build, changing one would rerun the tests of all the others.
 */
import { defineConfig } from "tsup";
import { commandLine } from "./tsup.config.ts";

export default defineConfig({
  ...commandLine,
  outDir: "judge",
  external: [/^@gossip-glomers\/playground/],
  noExternal: [/^(?!@gossip-glomers\/playground)/],
});
