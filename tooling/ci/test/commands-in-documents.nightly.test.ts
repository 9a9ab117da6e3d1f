/** The commands in the write-ups, which make dozens of official tests. */
import { WRITE_UPS_TASK } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";

testPages(WRITE_UPS_TASK, createReadersProject());
