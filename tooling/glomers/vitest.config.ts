import { LESSON_DEFINES } from "@gossip-glomers/playground/testing/defines";
import { configureCliTests } from "@gossip-glomers/workbench/testing/vitest-config";
import { defineConfig } from "vitest/config";

export default defineConfig(({ mode }) => ({ ...configureCliTests(mode), define: LESSON_DEFINES }));
