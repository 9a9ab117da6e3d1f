/** Runs the test programs from `languages/go`. */

import { join } from "node:path";
import { GO_FIXTURES } from "@gossip-glomers/go/testing/fixtures";
import { createTestDirectory, glomers } from "./glomers.ts";

/** Returns two reports: one from `test`, and one from `check` on the stored run. */
export async function testAndCheck(
  module: string,
  variant: string,
  options: string,
): Promise<readonly string[]> {
  const { path } = createTestDirectory();
  const args = [...`--module ${module} --node-count 1 --seed 1 ${options}`.split(" "), "--store", path];
  const tested = await glomers(GO_FIXTURES, "test", ...args, "--verbose", "--", variant);
  const checked = await glomers(GO_FIXTURES, "check", join(path, "latest"));
  return [tested, checked].map(({ out, err }) => (out + err).replace(/\s+/g, " "));
}
