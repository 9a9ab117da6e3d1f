import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { verifyFindings } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainReplies } from "../results/explain-replies.ts";

/** The request that `c1` sends at this time, in ms, gets no reply. */
const LEFT_OUT = 100;

function echoes(script: Script, node = "n0"): Script {
  for (const at of [50, LEFT_OUT, 200, 300]) ask(script, at, at === LEFT_OUT ? 1 : 0, at !== LEFT_OUT, node);
  return script;
}

function ask(script: Script, at: number, process: number, isAnswered: boolean, node = "n0"): void {
  const number = script.events.filter(({ kind }) => kind === "op").length / 2 + 1;
  const end = isAnswered
    ? ({ at: at + 2, type: "ok", reply: { type: "echo_ok", in_reply_to: number } } as const)
    : ({ at: at + 5_000, type: "info", error: keyword("net-timeout") } as const);
  script.operation(at, process, node, "echo", `${at}`, end);
}

function headlines(script: Script, lateness = 0): readonly string[] {
  const findings = explainReplies(runOfEvents(script.events), { lateness });
  return findings.map(({ story }) => story.headline);
}

const TOLD = "n0 never replied to an echo request from c1, although later ones got a reply.";

describe("a request that a living node never answers", () => {
  test("is told, with what the node wrote then", () => {
    const script = echoes(new Script());
    script.log(LEFT_OUT + 2, "n0", "KeyError: 'echo'");
    script.log(LEFT_OUT + 150, "n0", "all is well");
    const [finding] = explainReplies(runOfEvents(script.events));
    expect(finding?.story).toMatchObject({
      headline: TOLD,
      because: `Meanwhile n0 wrote to stderr: "KeyError: 'echo'".`,
    });
    expect(finding?.story.quotes).toBeUndefined();
  });

  test.each([
    ["a timer", 1],
    ["a peer's heartbeat", 0],
  ])("quotes a repeated log line only if it may be about the request: from %s", (source, count) => {
    const script = echoes(new Script());
    for (const at of [1000, 2000, 3000]) {
      if (source !== "a timer") script.message(at, "n1", "n0", { type: "beat" });
      script.message(at, "c9", "n0", { type: "ping" });
      script.log(at + 1, "n0", "still here");
    }
    const [finding] = explainReplies(runOfEvents(script.events));
    expect(finding?.story.phrases.quotes.filter(({ id }) => id === "detail-stderr-repeated")).toHaveLength(
      count,
    );
  });

  test("is not explained by a peer's request that arrives after the timeout", () => {
    const run = new RunBuilder();
    run.send("n1", "n0", { type: "beat", msg_id: 1 });
    run.send("n0", "n1", { type: "beat_ok", in_reply_to: 1 });
    const skipped = run.callAdd("n0", 1);
    run.log("n0", "adding");
    run.reply(run.callAdd("n0", 2), { type: "add_ok" });
    const beat = run.wait(4900).sendInFlight("n1", "n0", { type: "beat", msg_id: 2 });
    run.timeOut(skipped);
    run.wait(10).deliver(beat);
    run.wait(6000).reply(run.callAdd("n0", 3), { type: "add_ok" });
    const findings = explainReplies(runOfEvents(run.events));
    expect(verifyFindings(findings, run.events, () => []).problems).toEqual([]);
    expect(findings[0]?.story.steps.map(({ role }) => role)).toEqual(["request", "silence"]);
  });

  test("is not told of a machine that was late", () => {
    expect(headlines(echoes(new Script()), 2e9)).toEqual([]);
  });

  test.each(["kill", "pause"])("is not told if the node suffered a %s meanwhile", (f) => {
    const script = echoes(new Script());
    const op = {
      index: 99,
      time: 1e9,
      type: "info",
      process: "nemesis",
      f,
      value: new Map([["n0", keyword(f)]]),
    } as const;
    script.events.push({ kind: "op", at: op.time, op });
    expect(headlines(script)).toEqual([]);
  });

  test("is not told if the node may have waited for one that was cut off, or for a slow service", () => {
    const cut = new Script();
    cut.drop(60, cut.lost(60, "n0", "n1", { type: "next", msg_id: 1 }));
    expect(headlines(echoes(cut))).toEqual([]);
    const slow = new Script();
    const question = slow.message(90, "n0", "lin-kv", { type: "read", key: 1, msg_id: 1 });
    slow.message(4_000, "lin-kv", "n0", { type: "read_ok", value: 1, in_reply_to: 1 });
    expect(question).toBe(0);
    expect(headlines(echoes(slow))).toEqual([]);
    // It asked for something, and was answered at once.
    const quick = new Script();
    quick.message(90, "n0", "lin-kv", { type: "read", key: 1, msg_id: 1 });
    quick.message(92, "lin-kv", "n0", { type: "read_ok", value: 1, in_reply_to: 1 });
    expect(headlines(echoes(quick))).toEqual([TOLD]);
  });

  test("is not told if its answer came too late", () => {
    const script = echoes(new Script());
    script.fault(5_200, "n0", { fault: "late-reply", client: "c1", request: 2, line: "{}" });
    expect(headlines(script)).toEqual([]);
  });

  test("is not told with answers of which nobody knows what they are to", () => {
    const script = echoes(new Script());
    for (const at of [202, 203]) script.message(at, "n0", "c0", { type: "echo_ok", echo: "200" });
    const [finding] = explainReplies(runOfEvents(script.events));
    expect(finding?.story.because).not.toContain("more than once");
  });
});
