/** Tests `glomers explore --budget`. The budget is measured in real time. */

import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories, variant } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

it("reports how much it covered when the budget runs out", async () => {
  const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "30", "--budget", "0.5"];
  const { code, out } = await glomers(createDirectory().path, "explore", ...words);
  expect(code).toBe(exitCode.valid);
  expect(out).toMatch(
    /^No failing order found so far: .* differs from the usual one in at most (one place|\d+ places)\.$/m,
  );
});
