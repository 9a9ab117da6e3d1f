/** The report must name each misbehaviour of a node, with the offending line, its time and the stderr. */

import { phrase } from "@gossip-glomers/diagnostics";
import { describe, expect, it } from "vitest";
import { fixture, glomers, glomersInChild, scriptOperations, useTempDirectories } from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_TEXT, ANY_TIME, regex, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

/** For timing-sensitive cases. In this process, a flood would delay the other runs and their timeouts. */
const runInChild = glomersInChild.bind(null, {});

/** The node misbehaves at the third echo. */
const ECHOES = scriptOperations('n0 echo "first"', 'n0 echo "second"', 'n0 echo "third"');
const ECHO_TEST = ["test", "-w", "echo", "--node-count", "1", ...ECHOES];

interface Misbehaviour {
  readonly mode: string;
  readonly code: number;
  /** Texts that the report must contain. */
  readonly verdict: readonly (string | RegExp)[];
  readonly options?: readonly string[];
  readonly run?: typeof glomers;
}

/** The step that caused the failure is marked, and starts with its time. */
const rootCauseStep = /^▶ +\d+\.\d{3} /m;

const ECHO = { node: "n0", type: "echo" };
const FULL_DISK = phrase("exited-with-message", {
  node: "n0",
  status: 3,
  text: '"cannot go on: the disk is full"',
});
const TEXT_ON_STDOUT = phrase("stdout-has-text", { node: "n0" });

const misbehaviours: readonly Misbehaviour[] = [
  {
    mode: "exit",
    code: 255,
    verdict: [regex`INVALID {2}${FULL_DISK}`, rootCauseStep],
  },
  {
    mode: "exit-quietly",
    code: 255,
    verdict: [
      toPattern(phrase("exited-with-message", { text: ANY_TEXT, node: "n0", status: 0 })),
      rootCauseStep,
    ],
  },
  {
    mode: "hang",
    code: 1,
    verdict: [
      regex`INVALID {2}${phrase("stopped-replying", { node: "n0", count: ANY_NUMBER })}`,
      rootCauseStep,
    ],
  },
  { mode: "flood", code: 1, verdict: ["n0", rootCauseStep, "noise noise"], run: runInChild },
  {
    mode: "not-json",
    code: 1,
    verdict: [toPattern(TEXT_ON_STDOUT), '"got an echo, answering"', rootCauseStep],
  },
  {
    mode: "unknown-node",
    code: 1,
    verdict: [
      toPattern(phrase("destination-unknown", { node: "n0", address: '"n99"' })),
      rootCauseStep,
      '"dest":"n99"',
    ],
  },
  {
    mode: "late",
    code: 1,
    verdict: [toPattern(phrase("reply-late", { ...ECHO, latency: ANY_TIME })), rootCauseStep, "echo_ok"],
    // The run must go on after the client has timed out.
    options: ["--at", '0s n0 echo "fourth"'],
    run: runInChild,
  },
  {
    mode: "in-reply-to-string",
    code: 1,
    verdict: [
      regex`INVALID {2}${phrase("in-reply-to-is-string", { ...ECHO, excerpt: '"3"' })}`,
      rootCauseStep,
    ],
  },
  {
    mode: "wrong-dest",
    code: 0,
    verdict: [
      regex`WARNING {2}${phrase("reply-misaddressed", { node: "n0", client: "c2", to: "n0" })}`,
      rootCauseStep,
    ],
  },
  { mode: "extra-key", code: 1, verdict: ["mood", "helpful"] },
  { mode: "wrong", code: 1, verdict: ["something else", "third"] },
];

describe.concurrent("a node", () => {
  it.each(misbehaviours)(
    "is reported for: $mode",
    async ({ mode, code, verdict, options = [], run = glomers }) => {
      const directory = createDirectory();
      const result = await run(
        directory.path,
        ...ECHO_TEST,
        ...options,
        "--bin",
        fixture("misbehave.mjs"),
        "--",
        mode,
      );
      expect(result.err).toBe("");
      for (const part of verdict) expect(result.out).toMatch(part);
      expect(result.code).toBe(code);
      // The run is still checked, so the operations before the mistake are in the results.
      expect(directory.readCurrentRun("results.edn")).toMatch(/:stats \{.*:ok-count [1-9]/s);
    },
  );

  it("gets Maelstrom's verdict with --maelstrom-compat", async () => {
    const directory = createDirectory();
    const { code, out } = await glomers(
      directory.path,
      ...ECHO_TEST,
      "--maelstrom-compat",
      "--bin",
      fixture("misbehave.mjs"),
      "--",
      "not-json",
    );
    expect(out).toMatch(regex`(^|\n)WARNING {2}${TEXT_ON_STDOUT}`);
    expect(code).toBe(0);
  });
});
