import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";
import { LESSON_DEFINES } from "./scripts/sources.ts";

export default defineConfig(({ mode }) => ({
  ...preset,
  test: { ...preset.test, ...selectTier(mode), pool: "forks" },
  define: LESSON_DEFINES,
}));
