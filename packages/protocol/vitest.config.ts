import { preset, selectTier } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

/** These run the compiler. */
const RELEASED_TIERS = { "test/released/*/types.test.ts": "slow" };

export default defineConfig(({ mode }) => ({
  ...preset,
  test: { ...preset.test, ...selectTier(mode, RELEASED_TIERS) },
}));
