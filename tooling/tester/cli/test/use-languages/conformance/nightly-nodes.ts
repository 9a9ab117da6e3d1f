import { delimiter } from "node:path";

/** The executables that the nightly tests compare with, oldest first. `.ci/nightly` names Node 26.0.0 and the newest. */
export const NIGHTLY_NODES: readonly string[] = (process.env.GLOMERS_TEST_NODES || process.execPath).split(
  delimiter,
);
