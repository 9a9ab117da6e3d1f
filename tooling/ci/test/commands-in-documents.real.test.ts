/** The commands of the pages that use the real clock. */
import { REAL_TIME_TASK } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";

testPages(REAL_TIME_TASK, createReadersProject());
