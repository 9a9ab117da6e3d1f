/** Ctrl-C in a run of processes. The other interruptions are in `signals.nightly.test.ts`. */

import { it } from "vitest";
import { useTempDirectories } from "./glomers.ts";
import { expectCleanInterruption } from "./signals.ts";

const createDirectory = useTempDirectories();

it("Ctrl-C kills the nodes, and stores an unknown verdict", async () => {
  await expectCleanInterruption(createDirectory(), "SIGINT", 130);
});
