/** The commands in the docs, except those of the write-ups and of the pages that use the real clock. */
import { MANUAL_TASK } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";

testPages(MANUAL_TASK, createReadersProject());
