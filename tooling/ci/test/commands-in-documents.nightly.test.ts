/** The commands in the write-ups, including the official tests that the slow tier shortens. */
import { WRITE_UPS_TASK } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";

testPages(WRITE_UPS_TASK, createReadersProject());
