import { configureCliTests } from "@gossip-glomers/cli/testing/vitest-config";
import { LESSON_DEFINES } from "@gossip-glomers/playground/testing/defines";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => ({ ...configureCliTests(mode), define: LESSON_DEFINES }));
