/**
 * The command line without the playground, as the judge of the solutions' task `maelstrom`. The playground
 * contains all six solutions, so with the full build, a change to one would repeat the runs of the others.
 */
import { defineConfig } from "tsup";
import { commandLine } from "./tsup.config.ts";

export default defineConfig({
  ...commandLine,
  outDir: "judge",
  external: [/^@gossip-glomers\/playground/],
  noExternal: [/^(?!@gossip-glomers\/playground)/],
});
