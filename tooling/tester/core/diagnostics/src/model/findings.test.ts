import { checkSpecification, type Model, type Specification } from "@gossip-glomers/checkers";
import { type Datum, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { type Call, RunBuilder, summarize } from "../../test/run-builder.ts";
import type { Finding } from "../finding/finding.ts";
import { describeRequest } from "../steps/describe-operation.ts";
import { render } from "../wording/render.ts";
import { explainSpecification } from "./findings.ts";

const log: Model<string> = {
  initial: "",
  isReadOnly: ({ f }) => f === "get",
  leadsTo: (text, { output }) => String(output).startsWith(text),
  step: (text, { f, input }) => (f === "get" ? { output: text } : { state: text + String(input) }),
};

/** A run of a log service. */
class LogRun extends RunBuilder {
  append(node: string, text: string): this {
    this.reply(this.call(node, { type: "append" }, text), { type: "append_ok" });
    return this;
  }

  get(node: string, text: string): this {
    this.reply(this.call(node, { type: "get" }), { type: "get_ok" }, { type: "ok", value: text });
    return this;
  }

  /** The node stores the text in lin-kv, whose reply is lost. */
  storeUnconfirmed(node: string, text: string): this {
    this.send(node, "lin-kv", { type: "write", msg_id: 1, key: "log", value: text });
    this.drop(this.sendInFlight("lin-kv", node, { type: "write_ok", in_reply_to: 1 }));
    return this;
  }

  refuse(call: Call, code = 11): this {
    this.reply(call, { type: "error", code }, { type: "fail", error: keyword("unavailable") });
    return this;
  }

  restart(node: string): this {
    this.nemesis("kill", new Map([[node, keyword("killed")]]));
    this.nemesis("start", new Map([[node, keyword("started")]]));
    return this;
  }

  explain(specification: Specification = { model: log }, configurations = 100_000): readonly Finding[] {
    return this.diagnose((run) => checkSpecification(run, specification, { configurations }));
  }
}

function sentences(finding: Finding | undefined): readonly string[] {
  return finding?.story.steps.map(({ sentence }) => sentence) ?? [];
}

describe("a history that contradicts a model", () => {
  const lostAppend = () =>
    new LogRun().append("n0", "a").append("n0", "b").get("n0", "ab").restart("n0").get("n0", "a");

  test("shows the update, the kill and the read if a node forgets what it confirmed", () => {
    const findings = lostAppend().explain();
    expect(summarize(findings)).toEqual([
      'error not-linearizable: get() returned "a", but the model allows only "ab". After append("b"), the state is "ab". ' +
        "n0 went down in between, at 0.004 s. " +
        "These 2 operations contradict each other, whichever others took effect.",
    ]);
    expect(sentences(findings[0])).toEqual([
      'c2 calls append("b") on n0',
      `c2's append("b") succeeded`,
      "n0 is killed",
      expect.stringContaining("n0 restarts"),
      "c8 calls get() on n0",
      `c8's get() returned "a"`,
    ]);
  });

  test("has the longest order with its states and faults, as plain JSON", () => {
    const linearization = lostAppend().explain()[0]?.linearization;
    expect(JSON.parse(JSON.stringify(linearization))).toStrictEqual(linearization);
    expect(linearization).toMatchObject({
      startState: '""',
      rows: [
        { kind: "linearized", call: 'append("a")', result: "ok", state: '"a"', isWitness: false },
        { kind: "linearized", call: 'append("b")', state: '"ab"', isWitness: true },
        { kind: "linearized", call: "get()", result: '"ab"', hasChangedState: false },
        { kind: "fault", role: "killed" },
        { kind: "fault", role: "restarted" },
        { kind: "blocked", result: '"a"', node: "n0", isWitness: true },
      ],
      states: [{ state: '"ab"', allowed: ['"ab"'] }],
    });
  });

  test("does not blame a kill of another node, or one before the update", () => {
    const run = new LogRun().restart("n0").append("n0", "a").restart("n1").get("n1", "");
    expect(run.explain()[0]?.summary).not.toContain("went down");
  });

  test("quotes the message that should have carried the update", () => {
    const run = new LogRun();
    const append = run.call("n0", { type: "append" }, "a");
    run.send("n0", "n1", { type: "copy", text: "a" });
    run.reply(append, { type: "append_ok" });
    expect(sentences(run.get("n1", "").explain()[0])).toContain('n0 sends n1 "copy": text "a"');
  });

  test("does not draw a lost message that has nothing to do with the operations", () => {
    const run = new LogRun();
    const append = run.call("n0", { type: "append" }, "a");
    run.send("n0", "n1", { type: "copy", text: "a" });
    run.drop(run.sendInFlight("n0", "n2", { type: "heartbeat", term: 3 }));
    run.reply(append, { type: "append_ok" });
    expect(sentences(run.get("n1", "").explain()[0]).join("\n")).not.toContain("heartbeat");
  });

  test.each([
    [false, 1],
    [true, 0],
  ])("draws a lost update only if it was not sent again (sent again: %s)", (isResent, lostCount) => {
    const run = new LogRun();
    const append = run.call("n0", { type: "append" }, "a");
    run.drop(run.sendInFlight("n0", "n1", { type: "copy", text: "a" }));
    run.reply(append, { type: "append_ok" });
    if (isResent) run.wait(100).send("n0", "n1", { type: "copy", text: "a" });
    const steps = run.get("n1", "").explain()[0]?.story.steps;
    expect(steps?.filter(({ role }) => role === "lost")).toHaveLength(lostCount);
  });

  test("draws a service's lost reply and its request, if the node waited for it before the wrong reply", () => {
    const run = new LogRun();
    const get = run.call("n0", { type: "get" });
    run.storeUnconfirmed("n0", "x").reply(get, { type: "get_ok" }, { type: "ok", value: "x" });
    expect(run.explain()[0]?.story.steps).toMatchObject([
      { role: "request" },
      { role: "told", node: "n0", to: "lin-kv" },
      { role: "lost", node: "lin-kv", to: "n0" },
      { role: "answer", isWrong: true },
    ]);
  });

  test("says that a lost reply may belong to another client's request", () => {
    const run = new LogRun();
    const other = run.call("n0", { type: "get" });
    const get = run.call("n0", { type: "get" });
    run.storeUnconfirmed("n0", "x").reply(get, { type: "get_ok" }, { type: "ok", value: "x" });
    run.reply(other, { type: "get_ok" }, { type: "ok", value: "" });
    const story = run.explain()[0]?.story;
    expect(story?.steps.map(({ role }) => role)).toEqual(["request", "told", "lost", "answer"]);
    expect(story?.phrases.quotes).toContainEqual({
      id: "detail-other-requests",
      params: { node: "n0", messages: [expect.any(Number)] },
      repeats: "run",
    });
  });

  describe("with an update that failed definitely", () => {
    function refusedAppend(code?: number): LogRun {
      const run = new LogRun();
      const append = run.call("n0", { type: "append" }, "a");
      return run.storeUnconfirmed("n0", "a").refuse(append, code);
    }

    test("names and draws it if its effect explains the wrong reply", () => {
      const run = refusedAppend();
      run.refuse(run.call("n0", { type: "append" }, "b"));
      const finding = run.append("n0", "c").get("n0", "ac").explain()[0];
      expect(finding?.story.because).toBe(
        'That reply would be legal if append("a") took effect, but it failed with the error unavailable. ' +
          "A definite error guarantees that nothing happened. If unsure, reply with error 0 or 13.",
      );
      expect(finding?.story.steps.slice(0, 4)).toMatchObject([
        { role: "request", operation: 0 },
        { role: "told", to: "lin-kv" },
        { role: "lost", to: "n0" },
        { role: "answer", operation: 1, isRootCause: true },
      ]);
    });

    test("does not mention it if the reply is wrong either way", () => {
      const [finding] = refusedAppend().append("n0", "c").get("n0", "z").explain();
      expect(finding?.summary).not.toContain('append("a")');
    });

    test("does not mention it if it has another key", () => {
      const model: Model<string> = { ...log, key: ({ input }) => input === "a" };
      const [finding] = refusedAppend().append("n0", "c").get("n0", "ac").explain({ model });
      expect(finding?.summary).not.toContain('append("a")');
    });

    test("does not mention it if its request never arrived", () => {
      const run = new LogRun();
      run.kill("n1");
      run.reply(run.call("n1", { type: "append" }, "a"), { type: "error", code: 1 }, { type: "fail" });
      expect(run.append("n0", "c").get("n0", "ac").explain()[0]?.summary).not.toContain('append("a")');
    });

    test.each([10, 11])("puts the wrong reply before the failure (error %i)", (code) => {
      const findings = refusedAppend(code).get("n0", "a").explain();
      expect(findings.map(({ kind }) => kind)).toEqual(["not-linearizable", "never-ok"]);
    });
  });

  test("counts the possible states that it does not list", () => {
    const run = new LogRun();
    const appends = [..."abc"].map((text) => run.call("n0", { type: "append" }, text));
    for (const append of appends) run.reply(append, { type: "append_ok" });
    const [finding] = run.get("n0", "z").explain();
    expect(finding?.story.because).toContain("There are 6 possible states");
    expect(finding?.story.quotes?.slice(4)).toEqual(["… and 2 more."]);
  });

  describe("with a forwarded update that the network delivers twice", () => {
    const register: Model<string> = {
      initial: "",
      isReadOnly: ({ f }) => f === "get",
      step: (text, { f, input }) => (f === "get" ? { output: text } : { state: String(input) }),
    };

    /** The second copy of put("a") arrives after put("b") has completed. */
    function explainRead(result: string): Finding | undefined {
      const run = new LogRun();
      const put = (text: string) => run.reply(run.call("n0", { type: "put" }, text), { type: "put_ok" });
      put("c");
      const forwarded = run.call("n1", { type: "put" }, "a");
      const forward = run.send("n1", "n0", { type: "forward", text: "a" });
      run.reply(forwarded, { type: "put_ok" });
      put("b");
      run.wait(10).deliver(forward);
      return run.get("n0", result).explain({ model: register })[0];
    }

    test("shows the update and both deliveries if the wrong reply has its value", () => {
      const finding = explainRead("a");
      expect(finding?.story.because).toContain('The network delivered n1\'s "forward" to n0 twice.');
      expect(sentences(finding).slice(0, 2)).toEqual([
        'c2 calls put("a") on n1',
        'n1 sends n0 "forward": text "a", and it arrives twice, at 0.002 s and 0.013 s, by then 11 ms old',
      ]);
    });

    test("does not mention it if the wrong reply has another value", () => {
      expect(explainRead("c")?.summary).not.toContain("twice");
    });
  });

  test("lists each possible state, also those that the search merged", () => {
    const run = new LogRun();
    const appends = ["a", "b"].map((text) => run.call("n0", { type: "append" }, text));
    for (const append of appends) run.reply(append, { type: "append_ok" });
    const [finding] = run.get("n0", "c").explain();
    expect(finding?.story.headline).toBe('get() returned "c", but the model allows only "ab" or "ba".');
    expect(finding?.story.quotes).toEqual([
      'In the state "ab", the model allows "ab".',
      'In the state "ba", the model allows "ba".',
    ]);
  });

  test("cuts long results down to where they differ", () => {
    const start = "x".repeat(300);
    const end = "y".repeat(300);
    const [finding] = new LogRun().append("n0", `${start}1${end}`).get("n0", `${start}2${end}`).explain();
    expect(finding?.story.headline).toMatch(
      /^get\(\) returned "…x{10}2y+…, but the model allows only "…x{10}1y+…/,
    );
  });

  test("of thousands of operations keeps the last thousand, and finds a witness before them", () => {
    const calls: [string, Datum][] = [["append", "a"], ...Array(2500).fill(["get", "a"]), ["get", ""]];
    const history = calls.flatMap(([f, value], number): Operation[] => [
      { index: 2 * number, time: 0, type: "invoke", process: 0, f, value: f === "get" ? null : value },
      { index: 2 * number + 1, time: 0, type: "ok", process: 0, f, value },
    ]);
    const run = runOfHistory(history);
    const [finding] = explainSpecification(run, checkSpecification(run, { model: log }).analysis);
    expect(finding?.operations).toEqual([1, 5003]);
    expect(finding?.linearization).toMatchObject({ omittedCount: 1501, startState: '"a"' });
    expect(finding?.linearization?.rows).toHaveLength(1001);
  });
});

test("an operation with named arguments is printed as a call in the steps of other findings too", () => {
  expect(render(describeRequest({ f: "chart", value: { show: 10 } }))).toBe("run chart(show: 10)");
});

test("a search that gives up says how far it got, and claims no contradiction", () => {
  const run = new LogRun();
  const appends = [..."abcdefgh"].map((text) => run.call("n0", { type: "append" }, text));
  for (const append of appends) run.reply(append, { type: "append_ok" });
  const { leadsTo: _, ...model } = log;
  const [finding] = run.get("n0", "z").explain({ model }, 1000);
  expect(finding).toMatchObject({ kind: "undecided", linearization: { isLongest: false } });
  expect(finding?.story.headline).toBe('The search found no order in which get() returned "z", and gave up.');
});

test("a violated invariant is reported in its own words, with the operations that it names", () => {
  const [finding] = new LogRun()
    .append("n0", "a")
    .get("n0", "a")
    .get("n1", "")
    .explain({ invariant: (history) => [{ message: "The log shrank.", operations: history.slice(1) }] });
  expect(finding).toMatchObject({
    kind: "invariant-violated",
    summary: "The log shrank.",
    operations: [3, 5],
    symptom: { type: "operation", f: "get", outcome: "ok", error: null },
  });
  expect(sentences(finding)).toHaveLength(4);
});

test("a violation's name is its symptom, whatever its message and its operations are", () => {
  const [finding] = new LogRun()
    .append("n0", "a")
    .explain({ invariant: (operations) => [{ name: "length", message: "It has 1 entry.", operations }] });
  expect(finding?.symptom).toEqual({ type: "property", name: "length" });
});

test("a step that throws is reported as the model's mistake, at no node", () => {
  function step(): never {
    throw new RangeError("oops");
  }
  const [finding] = new LogRun().append("n0", "a").explain({ model: { ...log, step } });
  expect(finding?.summary).toContain(
    "There is no verdict, because the model's `step` threw RangeError: oops",
  );
  expect(finding).not.toHaveProperty("node");
});

describe("with a call of unknown outcome", () => {
  /**
   * An append times out, but a get shows that it took effect. With `needsReply`, the model rejects appends
   * that got no reply.
   */
  function explainTimeout(needsReply: boolean, text: string): Finding | undefined {
    const model: Model<string> = {
      ...log,
      step: (state, op) => (needsReply && op.output === undefined ? [] : log.step(state, op)),
    };
    const run = new LogRun().append("n0", "a");
    run.timeOut(run.call("n0", { type: "append" }, "b"));
    return run
      .get("n0", text)
      .explain({ model })
      .find(({ kind }) => kind === "not-linearizable");
  }

  test("names and shows the call if the model never lets it take effect", () => {
    const finding = explainTimeout(true, "ab");
    expect(finding?.story.because).toMatch(
      /^But append\("b"\) has an unknown outcome, and the model did not let it/,
    );
    expect(finding?.summary).not.toMatch(/whichever others|whichever other operations/);
    expect(sentences(finding)).toContain('c2 calls append("b") on n0');
  });

  test("does not blame a model that lets it take effect", () => {
    expect(explainTimeout(false, "ab")).toBeUndefined();
    expect(explainTimeout(false, "b")?.summary).toContain("whichever others took effect");
  });
});

test.each([
  [true, []],
  [false, ["unresponsive"]],
])("a request for a lock may go unanswered only while the lock is held: %s", (isHeld, kinds) => {
  const lock: Model<boolean> = {
    initial: false,
    step: (held, { f }) => (held === (f === "lock") ? [] : { state: !held }),
  };
  const run = new LogRun();
  run.reply(run.call("n0", { type: "lock" }), { type: "lock_ok" });
  if (!isHeld) run.reply(run.call("n0", { type: "unlock" }), { type: "unlock_ok" });
  run.timeOut(run.call("n0", { type: "lock" }));
  expect(run.explain({ model: lock }).map(({ kind }) => kind)).toEqual(kinds);
});

test("a reply with a single key keeps it", () => {
  const run = new LogRun();
  run.reply(run.call("n0", { type: "look" }), { type: "look_ok" }, { type: "ok", value: { top: 2 } });
  const [finding] = run.explain({ invariant: (operations) => [{ message: "Wrong shelf.", operations }] });
  expect(sentences(finding)).toContain("c0's look() returned top: 2");
});
