import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => {
  // Use forks, because `spawnWithPipes` creates real pipes only on a main thread.
  return { ...preset, test: { ...preset.test, ...selectTier(mode), pool: "forks" } };
});
