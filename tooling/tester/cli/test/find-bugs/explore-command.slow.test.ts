/** `glomers explore`, end to end. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { splitShellWords } from "@gossip-glomers/engine";
import { describe, expect, it } from "vitest";
import { describeResult } from "../../src/print/explore-and-report.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { fixture, glomers, useTempDirectories, variant } from "../utils/glomers.ts";
import { ANY_NUMBER, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

/** Matches the first line, and captures its numbers. */
function matchResult(failure: object | null): RegExp {
  const effort = { states: ANY_NUMBER, runs: ANY_NUMBER, deviations: Number.POSITIVE_INFINITY };
  return toPattern(describeResult({ ...effort, failure }, ANY_NUMBER));
}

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
    ["broadcast", variant("broadcast"), [], "tells-once", "1"],
    ...includeIfNightly(
      // A new value must arrive between a gossip message and its acknowledgement.
      ["broadcast", variant("broadcast"), [], "takes-any-ack", "0"],
      // The reply must be lost, not the request.
      ["kafka", variant("kafka"), [], "sends-again", "1"],
    ),
  ])("finds the failing order of %s, in case %$", async (workload, module, lines, bug, losses) => {
    const { path } = createDirectory();
    const words = ["-w", workload, "--module", module, "--losses", losses];
    const at = lines.flatMap((line) => ["--at", line]);
    const args = bug === "none" ? [] : ["--", "--bug", bug];
    const { code, out, err } = await glomers(path, "explore", ...words, ...at, ...args);
    expect([code, err]).toEqual([exitCode.invalid, ""]);
    expect(out).toMatch(matchResult({}));
    const [, command = ""] = /^Again +glomers (.*)$/m.exec(out) ?? [];
    expect((await glomers(path, ...splitShellWords(command))).code).toBe(exitCode.invalid);
  });

  it("exhausts the bounds for a correct server", async () => {
    const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "4"];
    const { code, out } = await glomers(createDirectory().path, "explore", ...words);
    expect(code).toBe(exitCode.valid);
    const [, states] = matchResult(null).exec(out) ?? [];
    expect(states, out).toMatch(/^\d{3}$/);
  });

  it("continues when a partition drops a released message", async () => {
    const words = ["-w", "broadcast", "--module", variant("broadcast"), "--steps", "3"];
    const { code } = await glomers(
      createDirectory().path,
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
    const { code, out } = await glomers(createDirectory().path, ...words);
    expect(code).toBe(exitCode.unknown);
    const suggested = [...out.matchAll(/^ {2}(--at '.*')/gm)].flatMap(([, line = ""]) =>
      splitShellWords(line),
    );
    expect(suggested[1]).toMatch(/^2s n0 echo/);
    expect((await glomers(createDirectory().path, ...words, ...suggested)).code).toBe(exitCode.valid);
  });
});
