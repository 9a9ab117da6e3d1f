import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { checkNodeFaults } from "../../test/checkers-with-findings.ts";
import { formatStory } from "../../test/format-story.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainMaelstromCrash } from "../stored/maelstrom-crash.ts";

interface Exit {
  readonly code?: number | null;
  readonly signal?: string | null;
  readonly stderr?: readonly string[];
}

/** Returns the finding for n0's exit at 0.100 s, after the messages that `arrange` adds. */
function explainExit(
  { code = 1, signal = null, stderr = [] }: Exit,
  arrange: (script: Script) => void = () => {},
) {
  const script = new Script();
  arrange(script);
  script.fault(100, "n0", { fault: "exited", code, signal, stdout: ["{}"], stderr });
  const { findings } = checkNodeFaults(runOfEvents(script.events), { maelstromCompat: false });
  expect(verifyFactsOf(findings, script.events)).toEqual([]);
  const [finding] = findings;
  if (finding === undefined) throw new Error("an exit must have a finding");
  return finding;
}

test("a crash shows the error and the request that was still open", () => {
  let openRequest: number | undefined;
  const finding = explainExit(
    { stderr: ["Traceback (most recent call last):", "  line 7", "KeyError: 'msg_id'"] },
    (script) => {
      script.message(10, "c1", "n0", { type: "echo", msg_id: 1 });
      openRequest = script.message(20, "c2", "n0", { type: "echo", msg_id: 1 });
      script.message(30, "n0", "c1", { type: "echo_ok", in_reply_to: 1 });
    },
  );
  expect(finding).toMatchObject({ kind: "exited", severity: "error", messages: [openRequest] });
  expect(formatStory(finding)).toBe(`n0 crashed: "KeyError: 'msg_id'".
It had not replied to an echo message from c2 yet.
0.020 request: c2 sends "echo" to n0
0.100 killed: n0 exits ←`);
});

test.each([
  [20, true],
  [50, false],
])(
  "text after JSON is put down to a chunk of stdin only if messages came together: %d ms",
  (atMs, isAdvised) => {
    const stderr = ["SyntaxError: Unexpected non-whitespace character after JSON at position 72"];
    const { story } = explainExit({ stderr }, (script) => {
      script.message(20, "n1", "n0", { type: "gossip" });
      script.message(atMs, "n2", "n0", { type: "gossip" });
    });
    expect(story.phrases.because.some(({ id }) => id === "advice-read-lines")).toBe(isAdvised);
  },
);

test("a message is not shown only because it was the last to arrive", () => {
  const { story, messages } = explainExit({}, (script) => {
    script.message(10, "n2", "n0", { type: "append" });
    script.message(20, "c1", "n0", { type: "read", msg_id: 1 });
    script.message(30, "n0", "n1", { type: "append" });
    script.message(40, "n1", "n0", { type: "appended" });
  });
  expect(story.because).toBe("");
  expect(story.steps.map(({ role }) => role)).toEqual(["killed"]);
  expect(messages).toEqual([]);
});

test.each<[exit: Exit, headline: string]>([
  [{ code: 0 }, "n0 exited with status 0, and logged nothing."],
  [{ code: 3, stderr: ["the disk is full"] }, 'n0 exited with status 3: "the disk is full".'],
  [
    { code: 139 },
    "n0 exited with status 139 (a shell's status for a segmentation fault), and logged nothing.",
  ],
  [{ code: null, signal: "SIGSEGV" }, "n0 was terminated by SIGSEGV."],
  [{ stderr: ["panic: nil map", "", "goroutine 1 [running]:"] }, 'n0 crashed: "panic: nil map".'],
  [
    { stderr: ["ReferenceError: x is not defined", "    at f (a.js:7)", "", "Node.js v20"] },
    'n0 crashed: "ReferenceError: x is not defined".',
  ],
  [
    { stderr: ["thread 'main' panicked at src/main.rs:3:5:", "index out of bounds"] },
    'n0 crashed: "index out of bounds".',
  ],
])("the headline for the exit %j is %s", (exit, headline) => {
  const { story } = explainExit(exit);
  expect(story.headline).toBe(headline);
  expect(story.because).toMatch(/n0 had not received any message yet\.$/);
});

describe("a Rust panic whose backtrace is longer than the lines that an exit keeps", () => {
  const frames = Array.from({ length: 20 }, (_, index) => [
    `  ${index}: core::ops::function::FnOnce::call_once`,
    "             at /rustc/59807616/library/core/src/ops/function.rs:250:5",
  ]);
  const header = ["thread 'main' panicked at src/main.rs:12:36:", "an echo has a text", "stack backtrace:"];
  const panic = [...header, ...frames.flat()];
  const CRASH = /^n0 crashed: "an echo has a text"\. .*main\.rs:12\./;

  test.each([[[]], [["received a line"]]])("is quoted if the node logs %j and exits 5 s later", (later) => {
    const builder = new RunBuilder();
    builder.log("n0", ...panic);
    builder.wait(5000).log("n0", ...later);
    const stderr = [...panic, ...later].slice(-32);
    builder.fault("n0", { fault: "exited", code: 101, signal: null, stdout: [], stderr });
    const { findings } = checkNodeFaults(runOfEvents(builder.events), { maelstromCompat: false });
    expect(verifyFactsOf(findings, builder.events)).toEqual([]);
    expect(findings[0]?.summary).toMatch(CRASH);
  });

  test("is quoted from the log of a Maelstrom run", () => {
    const crash = { kind: "node-exited", node: "n0", status: 101, stdout: [], stderr: [] } as const;
    const evidence = { run: runOfEvents([]), nodeLogs: new Map([["n0", panic]]) };
    expect(explainMaelstromCrash(crash, evidence)[0]?.story.because).toMatch(CRASH);
  });

  test("is not mistaken for one of its frames if the rest is lost", () => {
    expect(explainExit({ stderr: frames.flat() }).story.phrases.headline.id).toBe("exited-with-message");
  });
});

test("the quotation of a Go panic includes the line in the user's code", () => {
  const stderr = [
    "panic: boom",
    "[signal SIGSEGV]",
    "",
    "goroutine 5 [running]:",
    "main.flush()",
    "\t/me/main.go:41",
  ];
  expect(explainExit({ stderr }).story.quotes).toContain("stderr: \t/me/main.go:41");
});

test.each([1, 0])("a crash at a reply shows the request that it answers, with in_reply_to %d", (id) => {
  const messages: number[] = [];
  const finding = explainExit({ stderr: ['No handler for "gossip_ok"'] }, (script) => {
    messages.push(script.message(10, "n0", "n1", { type: "gossip", msg_id: id || null }));
    messages.push(script.message(20, "n1", "n0", { type: "gossip_ok", in_reply_to: id }));
  });
  expect(finding.story.steps.flatMap(({ message }) => message ?? [])).toEqual(messages);
});
