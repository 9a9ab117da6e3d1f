import { delimiter } from "node:path";

/** The executables that the nightly tests compare with, oldest first. `.ci/nightly` names the oldest supported Node and its own. */
export const NIGHTLY_NODES: readonly string[] = (process.env.GLOMERS_TEST_NODES || process.execPath).split(
  delimiter,
);
