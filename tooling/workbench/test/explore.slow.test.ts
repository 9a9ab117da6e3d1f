/** `glomers explore`, end to end. */
import { splitShellWords } from "@gossip-glomers/engine";
import { afterAll, describe, expect, it } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { createTempDirectory, fixture, glomers, type TempDirectory } from "./glomers.ts";

const scratches: TempDirectory[] = [];
afterAll(() => {
  for (const folder of scratches) folder.remove();
});

function createScratch(): string {
  const made = createTempDirectory();
  scratches.push(made);
  return made.path;
}

const variant = (name: string): string => fixture(`../variants/${name}.mjs`);

describe("explore", () => {
  it.each([
    // The second state must overtake the first.
    [
      "broadcast",
      fixture("overwriting-broadcast.mjs"),
      ["0s n0 broadcast 1", "0s n0 broadcast 2"],
      "none",
      "0",
    ],
    // A new value must arrive between a gossip message and its acknowledgement.
    ["broadcast", variant("broadcast"), [], "takes-any-ack", "0"],
    ["broadcast", variant("broadcast"), [], "tells-once", "1"],
    // The reply must be lost, not the request.
    ["kafka", variant("kafka"), [], "sends-again", "1"],
  ])("finds the failing order of %s in %s", async (workload, module, lines, bug, losses) => {
    const path = createScratch();
    const words = ["-w", workload, "--module", module, "--losses", losses];
    const at = lines.flatMap((line) => ["--at", line]);
    const args = bug === "none" ? [] : ["--", "--bug", bug];
    const { code, out, err } = await glomers(path, "explore", ...words, ...at, ...args);
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    expect(out).toMatch(/^Found a failing order after \d+ states in \d+ runs/);
    const [, command = ""] = /^Again +glomers (.*)$/m.exec(out) ?? [];
    expect((await glomers(path, ...splitShellWords(command))).code).toBe(exitCode.invalid);
  });

  it("exhausts the bounds for a correct server", async () => {
    const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "4"];
    const { code, out } = await glomers(createScratch(), "explore", ...words);
    expect(code).toBe(exitCode.valid);
    expect(out).toMatch(/^No failing order found: \d{3} states in \d+ runs/);
  });

  it("continues when a partition drops a released message", async () => {
    const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "3"];
    const { code } = await glomers(
      createScratch(),
      "explore",
      ...words,
      "--at",
      "0-0.5s cut n1",
      "--at",
      "0s n0 broadcast 1",
    );
    expect(code).toBe(exitCode.valid);
  });

  it("suggests later operations if the nodes are not ready at the start", async () => {
    const words = ["explore", "-w", "echo", "--module", fixture("slow-start-echo.mjs"), "--steps", "1"];
    const { code, out } = await glomers(createScratch(), ...words);
    expect(code).toBe(exitCode.invalid);
    const suggested = [...out.matchAll(/^ {2}(--at '.*')/gm)].flatMap(([, line = ""]) =>
      splitShellWords(line),
    );
    expect(suggested[1]).toMatch(/^2s n0 echo/);
    expect((await glomers(createScratch(), ...words, ...suggested)).code).toBe(exitCode.valid);
  });

  it("reports how much it covered when the budget runs out", async () => {
    const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "30", "--budget", "0.5"];
    const { code, out } = await glomers(createScratch(), "explore", ...words);
    expect(code).toBe(exitCode.valid);
    expect(out).toMatch(
      /^No failing order found so far: .* differs from the usual one in at most (one place|\d+ places)\.$/m,
    );
  });
});
