import { createCliEnvironment } from "@gossip-glomers/cli/testing/vitest-config";
import { DurationsReporter } from "@gossip-glomers/config/durations";
import { preset, selectTier, type TierSettings } from "@gossip-glomers/config/vitest";
import { defineConfig } from "vitest/config";

const DOCUMENT_TESTS = "test/*-in-documents.slow.test.ts";
const COMMAND_TESTS = "test/commands-in-documents.slow.test.ts";

/** Splits the slow tier across several Turborepo tasks, so that editing a page reruns few tests. */
function selectTests(mode: string): TierSettings {
  const slow = selectTier("slow");
  if (mode === "slow") return { ...slow, exclude: [...slow.exclude, DOCUMENT_TESTS] };

  const task = withOwnDurationsFile(slow, mode);
  if (mode === "docs")
    return { ...task, include: [DOCUMENT_TESTS], exclude: [...slow.exclude, COMMAND_TESTS] };
  if (mode === "pages-manual") return { ...task, include: [COMMAND_TESTS] };
  return selectTier(mode);
}

/** Keeps the tasks from overwriting each other's durations. */
function withOwnDurationsFile(tier: TierSettings, mode: string): TierSettings {
  if (tier.reporters === undefined) return tier;
  const others = tier.reporters.filter((reporter) => !(reporter instanceof DurationsReporter));
  return { ...tier, reporters: [...others, new DurationsReporter(`.turbo/slow-durations.${mode}.json`)] };
}

export default defineConfig(({ mode }) => {
  const tier = selectTests(mode);
  return { ...preset, test: { ...preset.test, ...tier, env: { ...tier.env, ...createCliEnvironment() } } };
});
