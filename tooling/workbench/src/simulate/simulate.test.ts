import { expect, it } from "vitest";
import { simulate } from "./simulate.ts";

const server = (): void => {};

it("refuses misspelled options", async () => {
  const typos = [{ fault: ["partition"] }, { faults: ["partitions"] }, { seeds: 0 }];
  for (const typo of typos) {
    // @ts-expect-error simulates a test that is not type-checked
    const simulated = simulate(server, { workload: "broadcast", ...typo });
    await expect(simulated).rejects.toThrow(/^(Unknown (option "fault"|fault "partitions")|seeds must)/);
  }
});

it("refuses what glomers test refuses", async () => {
  const typo = simulate(server, { workload: "broadcast", options: "--topology ring" });
  await expect(typo).rejects.toThrow('Failed to validate "--topology ring"');
});
