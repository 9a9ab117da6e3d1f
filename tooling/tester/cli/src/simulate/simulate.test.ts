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

it("refuses a signal that is none", async () => {
  // @ts-expect-error simulates a test that is not type-checked
  await expect(simulate(server, { workload: "echo", signal: 2000 })).rejects.toThrow(
    "must be an AbortSignal",
  );
});

it("refuses what glomers test refuses", async () => {
  const typo = simulate(server, { workload: "broadcast", options: "--topology ring" });
  await expect(typo).rejects.toThrow('Failed to validate "--topology ring"');
});

it.each([undefined, "", { server }, new URL("data://text")])("refuses %o as a module", async (module) => {
  // @ts-expect-error simulates a test that is not type-checked
  await expect(simulate(module, { workload: "echo" })).rejects.toThrow("Pass a module's path");
});

it("names a module that does not exist", async () => {
  await expect(simulate("missing.ts", { workload: "echo" })).rejects.toThrow("missing.ts does not");
});

it.each(["--module other.ts", "--build make"])("refuses %s beside a module", async (options) => {
  await expect(simulate("server.ts", { workload: "echo", options })).rejects.toThrow("cannot contain");
});
