import { pathWithPython } from "@gossip-glomers/config/python";
import { preset, selectTests } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

/** These run the actions, git, and the commands and examples of the documents. */
const SLOW_FILES = [
  "test/{action,sweep-action}.test.ts",
  "test/*-in-documents.test.ts",
  "src/changesets/*.test.ts",
];

export default defineConfig(({ mode }) => ({
  ...preset,
  test: {
    ...preset.test,
    ...selectTests(mode, SLOW_FILES),
    // Most slow tests wait for programs.
    maxWorkers: mode === "quick" ? 1 : 2,
    env: { PATH: pathWithPython() },
  },
}));
