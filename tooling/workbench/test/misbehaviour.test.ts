/** Whatever a node does wrong is named in the verdict, with the exact line, its time and its last words. */
import { afterAll, describe, expect, it } from "vitest";
import { fixture, glomers, glomersWith, type Scratch, scratch } from "./glomers.ts";

const places: Scratch[] = [];
afterAll(() => {
  for (const place of places) place.remove();
});

/** In a process of its own. In this one a flood would hold up the other runs, and a client that gives up late gets a late answer in time. */
const apart = glomersWith.bind(null, {});

interface Misdeed {
  readonly mode: string;
  readonly code: number;
  /** What the verdict must say, line by line or in one. */
  readonly verdict: readonly (string | RegExp)[];
  readonly options?: readonly string[];
  readonly run?: typeof glomers;
}

/** The guilty step has its time in front of it. */
const time = /^▶ +\d+\.\d{3} /m;

const misdeeds: readonly Misdeed[] = [
  {
    mode: "exit",
    code: 255,
    verdict: ['INVALID  n0 exited with status 3: "cannot go on: the disk is full".', time],
  },
  { mode: "exit-quietly", code: 255, verdict: ["n0 exited with status 0", time] },
  { mode: "hang", code: 0, verdict: ["WARNING  n0 stopped answering", time] },
  { mode: "flood", code: 1, verdict: ["n0", time, "noise noise"], run: apart },
  { mode: "not-json", code: 1, verdict: ["n0 printed text to stdout", '"got an echo, answering"', time] },
  { mode: "unknown-node", code: 1, verdict: ['n0 sent a message to "n99"', time, '"dest":"n99"'] },
  {
    mode: "late",
    code: 1,
    verdict: [/n0 took \d\.\d s to answer an echo\./, time, "echo_ok"],
    // Long enough for the late answer to meet a client that has given up.
    options: ["--time-limit", "8", "--concurrency", "2"],
    run: apart,
  },
  {
    mode: "in-reply-to-string",
    code: 0,
    verdict: ['WARNING  n0 answered an echo request with in_reply_to as a string, "3".', time],
  },
  { mode: "wrong-dest", code: 0, verdict: ["WARNING  n0 sent c2's answer to n0.", time] },
  { mode: "extra-key", code: 0, verdict: ["mood", "helpful"] },
  { mode: "wrong", code: 1, verdict: ["something else", "Please echo"] },
];

describe.concurrent("a node", () => {
  it.each(misdeeds)("that does this: $mode", async ({ mode, code, verdict, options = [], run = glomers }) => {
    const place = scratch();
    places.push(place);
    const base = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "2", "--rate", "20", ...options];
    const result = await run(place.path, ...base, "--bin", fixture("misbehave.mjs"), "--", mode);
    expect(result.err).toBe("");
    for (const part of verdict) expect(result.out).toMatch(part);
    expect(result.code).toBe(code);
    // Judged all the same: what happened before the misdeed is in the results.
    expect(place.current("results.edn")).toMatch(/:stats \{.*:ok-count [1-9]/s);
  });

  it("is judged as Maelstrom would, if asked", async () => {
    const place = scratch();
    places.push(place);
    const base = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--rate", "20"];
    const { code, out } = await glomers(
      place.path,
      ...base,
      "--maelstrom-compat",
      "--bin",
      fixture("misbehave.mjs"),
      "--",
      "not-json",
    );
    expect(out).toMatch(/^WARNING {2}n0 printed text to stdout/m);
    expect(code).toBe(0);
  });
});
