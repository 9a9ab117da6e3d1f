/** The commands in the docs, except those of the pages that use the real clock. */
import { MANUAL_TASK, WRITE_UPS_TASK } from "./page-tasks.ts";
import { createReadersProject, testPages } from "./run-pages.ts";
import { shortenPassingChallenge } from "./samples.ts";

const project = createReadersProject();

// `vitest.config.ts` sets this variable. In a run of all tiers, the nightly file tests the write-ups.
if (process.env.PAGES_TASK === WRITE_UPS_TASK) testPages(WRITE_UPS_TASK, project, shortenPassingChallenge);
else testPages(MANUAL_TASK, project);
