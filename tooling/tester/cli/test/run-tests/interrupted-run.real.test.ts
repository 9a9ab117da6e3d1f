/** Ctrl-C in a run of processes. The other interruptions are in `interrupted-run.nightly.test.ts`. */

import { it } from "vitest";
import { useTempDirectories } from "../utils/glomers.ts";
import { expectCleanInterruption } from "../utils/interrupted-run.ts";

const createDirectory = useTempDirectories();

it("Ctrl-C kills the nodes, and stores an unknown verdict", async () => {
  await expectCleanInterruption(createDirectory(), "SIGINT", 130);
});
