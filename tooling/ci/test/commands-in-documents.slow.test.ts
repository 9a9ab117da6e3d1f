/** The commands in the docs, except those of the pages that use the real clock. */
import { VIRTUAL_TIME_TASKS } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";

// `vitest.config.ts` sets this variable.
const task = process.env.PAGES_TASK;

testPages(task === undefined ? VIRTUAL_TIME_TASKS : [task], createReadersProject());
