/** Faults that Maelstrom does not have, on real processes. */
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, scriptOperations, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

describe("processes", () => {
  it.each([
    [
      "are paused and cut off",
      ["0.1-0.2s pause n1", "0.2-0.3s cut n0->n1"],
      [":paused", ":resumed", ":isolated", ":loss 0.5"],
    ],
    ["are killed and restarted", ["0.1-0.2s kill n1"], [":killed", ":started", ":loss 0.5"]],
  ])("%s, and the run is still valid", async (_, faults, expectedEntries) => {
    const directory = createDirectory();
    const script = [
      ...scriptOperations('n0 echo "hi"', 'n1 echo "ho"'),
      ...faults.flatMap((line) => ["--at", line]),
    ];
    const args = ["--bin", fixture("echo.py"), "--node-count", "2", "--loss", "0.5", ...script];
    const { code, out, err } = await glomers(directory.path, "test", "-w", "echo", ...args);
    expect([code, err]).toEqual([exitCode.valid, ""]);
    expect(out).not.toContain("error ");
    const history = directory.readCurrentRun("history.edn");
    for (const entry of expectedEntries) expect(history).toContain(entry);
    const inits = directory.readCurrentRun("trace.jsonl").match(/"type":"init"/g) ?? [];
    expect(inits.length).toBe(2 + (history.match(/:started/g) ?? []).length);
  });
});
