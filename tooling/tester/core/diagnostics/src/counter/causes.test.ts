import { checkCounter } from "@gossip-glomers/checkers";
import { type ExactRecord, keyword } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

const PRECONDITION_FAILED = 22;

type Change = { readonly from: number; readonly to: number };

class CounterRun extends RunBuilder {
  #lastMsgId = 0;

  /** @param handle what the node does before it acknowledges the add */
  add(node: string, delta: number, handle: () => void = () => {}): void {
    const call = this.callAdd(node, delta);
    handle();
    this.reply(call, { type: "add_ok" });
  }

  callService(node: string, request: ExactRecord, reply: ExactRecord): void {
    this.#lastMsgId += 1;
    this.wait(1).send(node, "lin-kv", { ...request, key: "total", msg_id: this.#lastMsgId });
    this.wait(1).send("lin-kv", node, { ...reply, in_reply_to: this.#lastMsgId });
  }

  readStore(node: string, value: number): void {
    this.callService(node, { type: "read" }, { type: "read_ok", value });
  }

  cas(node: string, change: Change): void {
    this.callService(node, { type: "cas", ...change }, { type: "cas_ok" });
  }

  refusedCas(node: string, change: Change): void {
    this.callService(node, { type: "cas", ...change }, { type: "error", code: PRECONDITION_FAILED });
  }

  /** Ends the run with a final read, and returns the cause of its wrong total. */
  explainFinalRead(node: string, value: number): string | undefined {
    const call = this.wait(100).call(node, { type: "read" });
    this.reply(call, { type: "read_ok", value }, { type: "ok", value, final: true });
    return this.diagnose(checkCounter).find(({ kind }) => kind === "wrong-total")?.story.because;
  }
}

describe("a single node", () => {
  test("gets no cause for a wrong total that the trace does not explain", () => {
    const sequential = new CounterRun();
    for (const delta of [1, 2]) sequential.add("n0", delta);
    expect(sequential.explainFinalRead("n0", 1)).toBe("");
  });
});

describe("a node that asks its peers during a read", () => {
  function explainGatheredRead({ waitsForPeer }: { readonly waitsForPeer: boolean }): string | undefined {
    const run = new CounterRun();
    run.add("n1", 2);
    const read = run.wait(100).call("n0", { type: "read" });
    run.send("n0", "n1", { type: "total", msg_id: 1 });
    const total = run.sendInFlight("n1", "n0", { type: "total_ok", total: 2, in_reply_to: 1 });
    if (waitsForPeer) run.deliver(total);
    run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: 0, final: true });
    if (!waitsForPeer) run.deliver(total);
    return run.diagnose(checkCounter).find(({ kind }) => kind === "wrong-total")?.story.because;
  }

  test("is not told that a message was late if it arrived before the reply", () => {
    expect(explainGatheredRead({ waitsForPeer: true })).toBe("");
  });

  test("is told that a message was late if it arrived after the reply", () => {
    expect(explainGatheredRead({ waitsForPeer: false })).toContain(
      "reached n0 after the client's request did",
    );
  });
});

describe("a gossiping node", () => {
  test("is shown a peer's last add that was never sent", () => {
    const run = new CounterRun();
    run.add("n0", 3, () => run.send("n0", "n1", { type: "gossip", counts: { n0: 3 } }));
    run.add("n1", 4, () => run.send("n1", "n0", { type: "gossip", counts: { n1: 4 } }));
    run.add("n1", 2);
    expect(run.explainFinalRead("n0", 7)).toMatch(/^n1 had an add of 2, but no node had sent it to n0/);
  });

  test("that was killed is shown the sum that it lost", () => {
    const run = new CounterRun();
    run.add("n0", 3, () => run.send("n0", "n1", { type: "gossip", delta: 3 }));
    run.add("n1", 4, () => run.send("n1", "n0", { type: "gossip", delta: 4 }));
    run.nemesis("kill", new Map([["n0", keyword("killed")]]));
    expect(run.explainFinalRead("n0", 0)).toMatch(/^n0 was killed at .* summed to 3\./);
  });
});

describe("a total that is too high is not blamed on", () => {
  test("a kill", () => {
    const run = new CounterRun();
    run.add("n0", 3);
    run.nemesis("kill", new Map([["n0", keyword("killed")]]));
    expect(run.explainFinalRead("n0", 6)).toBe("");
  });

  test("an add that never reached the node", () => {
    const run = new CounterRun();
    run.add("n0", 3, () => run.send("n0", "n1", { type: "gossip" }));
    run.add("n1", 4);
    expect(run.explainFinalRead("n0", 9)).toBe("");
  });

  test("a node that stored too little", () => {
    const run = new CounterRun();
    run.add("n0", 1, () => run.refusedCas("n0", { from: 5, to: 6 }));
    run.add("n1", 4, () => run.cas("n1", { from: 0, to: 8 }));
    run.readStore("n0", 8);
    expect(run.explainFinalRead("n0", 8)).toBe(
      "n1's clients added a total of 4, but its updates to lin-kv added 8.",
    );
  });
});

describe("a counter in a service", () => {
  /** n0 has added 3. */
  function startRun(): CounterRun {
    const run = new CounterRun();
    run.add("n0", 3, () => {
      run.readStore("n0", 0);
      run.cas("n0", { from: 0, to: 3 });
    });
    return run;
  }

  test("whose failed cas is acknowledged is shown that cas", () => {
    const run = startRun();
    run.add("n1", 4, () => run.refusedCas("n1", { from: 0, to: 4 }));
    expect(run.explainFinalRead("n0", 3)).toMatch(
      /^n1's clients added a total of 4, but its updates to lin-kv added 0\. lin-kv rejected n1's cas from 0 to 4/,
    );
  });

  test("that stores an add twice, but waits for each reply, is only shown both sums", () => {
    const run = startRun();
    run.cas("n0", { from: 3, to: 6 });
    expect(run.explainFinalRead("n0", 6)).toMatch(
      /^n0's clients added a total of 3, but its updates to lin-kv added 6\.$/,
    );
  });

  test("counts from 0 the cas that creates its key, whatever that expects", () => {
    const run = new CounterRun();
    const creation = { type: "cas", from: 0.5, to: 3, create_if_not_exists: true };
    run.add("n0", 3, () => run.callService("n0", creation, { type: "cas_ok" }));
    run.add("n0", 4);
    run.readStore("n0", 3);
    expect(run.explainFinalRead("n0", 3)).toBe(
      "n0's clients added a total of 7, but its updates to lin-kv added 3.",
    );
  });

  test("is not blamed on a stale read if the node read again", () => {
    const run = startRun();
    const read = run.call("n1", { type: "read" });
    run.readStore("n1", 0);
    run.readStore("n1", 3);
    run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: 0, final: true });
    expect(run.diagnose(checkCounter)[0]?.story.because).not.toContain("stale values");
  });

  test("is not blamed on a refused cas that is too small to explain what is missing", () => {
    const run = startRun();
    run.add("n1", 1, () => run.refusedCas("n1", { from: 0, to: 1 }));
    run.add("n1", 4);
    expect(run.explainFinalRead("n0", 3)).toBe(
      "n1's clients added a total of 5, but its updates to lin-kv added 0.",
    );
  });
});

describe("a node that stores its deltas in the background", () => {
  test("is shown the cas that it gave up, even if its requests have no msg_id", () => {
    const run = new CounterRun();
    const cas = (node: string, from: number, to: number, reply: ExactRecord) => {
      run.wait(1).send(node, "lin-kv", { type: "cas", key: "total", from, to, msg_id: null });
      run.send("lin-kv", node, { ...reply, in_reply_to: null });
    };
    run.add("n0", 3);
    run.add("n1", 4);
    cas("n0", 0, 3, { type: "cas_ok" });
    for (const _ of [1, 2]) cas("n1", 0, 4, { type: "error", code: 22 });
    run.add("n1", 1);
    // n2 has nothing to store.
    run.add("n2", 0);
    cas("n1", 3, 4, { type: "cas_ok" });
    run.readStore("n0", 4);
    expect(run.explainFinalRead("n0", 4)).toMatch(
      /^n1's clients added a total of 5, but its updates to lin-kv added 1\. lin-kv rejected n1's cas from 0 to 4\./,
    );
  });
});

test.each([
  ["current value 3 is not 0", /^lin-kv rejected n0's cas from 0 to 4\.$/],
  ["out of memory", /^$/],
])("an add that fails with %j is blamed on a refused cas only if it repeats that error", (text, expected) => {
  const run = new CounterRun();
  const add = run.callAdd("n0", 4);
  const refusal = { type: "error", code: 22, text: "current value 3 is not 0" };
  run.callService("n0", { type: "cas", from: 0, to: 4 }, refusal);
  run.reply(add, { ...refusal, text }, { type: "info", exception: { class: "Error", message: text } });
  expect(run.diagnose(checkCounter)[0]?.story.because).toMatch(expected);
});

describe("an add that never left its node", () => {
  /** Both nodes gossip after each add, but n1 never gossips its last add. */
  function startRun(): CounterRun {
    const run = new CounterRun();
    for (let count = 1; count <= 5; count++) {
      run.add("n0", 1, () => run.send("n0", "n1", { type: "gossip", counts: { n0: count } }));
      run.add("n1", 1, () => run.send("n1", "n0", { type: "gossip", counts: { n1: count } }));
    }
    run.add("n1", 2);
    return run;
  }

  test.each([true, false])("is said to be lost only if a message was: %s", (isLost) => {
    const run = startRun();
    if (isLost) run.drop(run.sendInFlight("n1", "n0", { type: "gossip", counts: { n1: 7 } }));
    expect(run.explainFinalRead("n0", 10)?.includes("was lost")).toBe(isLost);
  });
});

test("the story of an abandoned cas shows what its node did instead", () => {
  const run = new CounterRun();
  run.add("n0", 3, () => run.cas("n0", { from: 0, to: 3 }));
  run.add("n1", 4, () => {
    run.refusedCas("n1", { from: 0, to: 4 });
    run.readStore("n1", 3);
  });
  run.readStore("n0", 3);
  run.explainFinalRead("n0", 3);
  const { steps = [] } = run.diagnose(checkCounter).find(({ kind }) => kind === "wrong-total")?.story ?? {};
  const afterMark = steps.slice(steps.findIndex(({ isRootCause }) => isRootCause) + 1);
  expect(afterMark.slice(0, 3).map(({ sentence }) => sentence)).toEqual([
    'n1 asks lin-kv for "total"',
    'lin-kv replies to n1 that "total" is 3',
    expect.stringMatching(/^n1 /),
  ]);
});

test("the story of a node that stored too little marks the update of the first add that did", () => {
  const run = new CounterRun();
  run.add("n0", 3, () => run.cas("n0", { from: 0, to: 3 }));
  for (const delta of [4, 5]) run.add("n0", delta, () => run.cas("n0", { from: 3, to: 3 }));
  run.readStore("n0", 3);
  run.explainFinalRead("n0", 3);
  const { steps = [] } = run.diagnose(checkCounter).find(({ kind }) => kind === "wrong-total")?.story ?? {};
  expect(steps[0]?.sentence).toMatch(/to add 4$/);
  expect(steps.find(({ isRootCause }) => isRootCause)).toMatchObject({ node: "n0", to: "lin-kv" });
});

describe("equal sums", () => {
  /** n0 gets `ownDeltas`, and n1 gets an add of 4, which it sends to n0. */
  function startRun(ownDeltas: readonly number[]): CounterRun {
    const run = new CounterRun();
    for (const delta of ownDeltas) run.add("n0", delta);
    run.add("n1", 4, () => run.send("n1", "n0", { type: "gossip", delta: 4 }));
    return run;
  }

  test("show that a node counts only its own adds", () => {
    expect(startRun([3]).explainFinalRead("n0", 3)).toBe("The adds sent to n0 alone sum to 3.");
  });

  test.each([[[]], [[0]], [[2, -2]]])("are no cause if the node's own adds are %j", (deltas) => {
    const run = startRun(deltas);
    expect(run.explainFinalRead("n0", 0)).toBe("");
  });

  test("do not blame a kill that erased a sum of 0", () => {
    const run = startRun([2, -2]);
    run.kill("n0");
    expect(run.explainFinalRead("n0", 0)).not.toContain("summed to 0");
  });

  test("do not blame lost numbers from a peer that had no adds", () => {
    const run = startRun([3]);
    run.add("n1", 2, () => run.drop(run.sendInFlight("n1", "n0", { type: "gossip", delta: 2 })));
    run.drop(run.sendInFlight("n2", "n0", { type: "gossip", delta: 1 }));
    run.send("n2", "n0", { type: "gossip", delta: -1 });
    expect(run.explainFinalRead("n0", 6)).not.toMatch(/exactly the missing amount/);
  });

  test("do not blame lost deltas that cancel each other out", () => {
    const run = startRun([3]);
    for (const delta of [2, -2])
      run.add("n1", delta, () => run.drop(run.sendInFlight("n1", "n0", { type: "gossip", delta })));
    // The checker counts the completion's delta, so the read is wrong although it matches the requests' sum.
    run.reply(run.callAdd("n0", 0), { type: "add_ok" }, { type: "ok", value: 1 });
    expect(run.explainFinalRead("n0", 7)).not.toMatch(/exactly the missing amount/);
  });

  test("are no cause on a single node", () => {
    const run = new CounterRun();
    run.add("n0", 1);
    run.reply(run.callAdd("n0", 2), { type: "error", code: 11 }, { type: "fail" });
    expect(run.explainFinalRead("n0", 3)).toBe("");
  });
});

test.each([2, -2])("a rejected cas that would have added %i is named", (delta) => {
  const run = new CounterRun();
  run.add("n0", 5, () => run.cas("n0", { from: 0, to: 5 }));
  run.add("n0", 3, () => run.cas("n0", { from: 5, to: 8 }));
  run.add("n1", delta, () => run.refusedCas("n1", { from: 5, to: 5 + delta }));
  run.readStore("n0", 8);
  expect(run.explainFinalRead("n0", 8)).toContain(`rejected n1's cas from 5 to ${5 + delta}`);
});
