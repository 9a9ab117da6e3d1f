import { keyword, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { phrase } from "../wording/phrase.ts";
import { messageStep } from "./steps.ts";

/** Builds a story with one step for each message id that `write` returns. */
function tell(write: (builder: RunBuilder) => readonly number[]) {
  const builder = new RunBuilder();
  const ids = write(builder);
  const run = runOfEvents(builder.events);
  const steps = ids.map((id) => messageStep(run, id));
  const [finding] = buildFindings(run, "undecided", "error", [
    { headline: phrase("case-unexplained"), steps },
  ]);
  return { sentences: finding?.story.steps.map(({ sentence }) => sentence), quotes: finding?.story.quotes };
}

const PING = { type: "ping" };
const isolate = (a: string, b: string) => [
  keyword("isolated"),
  new Map([
    [a, new Set([b])],
    [b, new Set([a])],
  ]),
];

test("the partition that dropped a message is drawn, and one that touched nothing is not", () => {
  const { sentences } = tell((run) => {
    run.nemesis("start-partition", isolate("n0", "n2"));
    run.nemesis("stop-partition", keyword("network-healed"));
    run.nemesis("start-partition", isolate("n0", "n1"));
    const id = run.wait(1).sendInFlight("n0", "n1", PING);
    run.drop(id);
    return [id];
  });
  expect(sentences).toEqual(["partition starts: n0 | n1", 'n0 sends "ping" to n1, but a partition drops it']);
});

test("of a script with many partitions, only the one that dropped a message is drawn", () => {
  const { sentences, quotes } = tell((run) => {
    const lost: number[] = [];
    for (const node of ["n1", "n2", "n3", "n4"]) {
      // A fault counts as scripted if its invocation names the target nodes.
      run.nemesis("start-partition", [[node]]);
      run.nemesis("start-partition", isolate("n0", node));
      lost.push(run.wait(1).sendInFlight("n0", node, PING));
      run.drop(lost.at(-1) ?? 0);
      run.nemesis("stop-partition", keyword("network-healed"));
    }
    return [...lost.slice(1, 2), run.wait(1).send("n1", "n0", PING)];
  });
  expect(sentences).toEqual([
    expect.stringMatching(/^partition starts/),
    'n0 sends "ping" to n2, but a partition drops it',
    "this partition heals; others follow",
    'n1 sends "ping" to n0',
  ]);
  expect(quotes ?? []).toEqual([]);
});

test("a kill is drawn if it hit one of the story's nodes between its steps", () => {
  const { sentences } = tell((run) => {
    const first = run.send("n0", "n1", PING);
    run.kill("n1");
    run.kill("n2");
    run.start("n1");
    const second = run.wait(1).send("n1", "n0", PING);
    run.kill("n0");
    return [first, second];
  });
  expect(sentences?.slice(1, -1)).toEqual(["n1 is killed", "n1 restarts with empty memory"]);
});

test("the kills in which nodes lost their memory are drawn, however many follow", () => {
  const { sentences } = tell((run) => {
    const first = run.send("n0", "n1", PING);
    for (const node of ["n1", "n0", "n0", "n0", "n0", "n0"]) {
      run.wait(1).kill(node);
      run.start(node);
    }
    return [first, run.wait(1).send("n1", "n0", PING)];
  });
  expect(sentences?.slice(1, 3)).toEqual(["n1 is killed", "n0 is killed"]);
});

test("the votes behind two leaders are drawn, although the story cites only their heartbeats", () => {
  const { sentences } = tell((run) => {
    const elect = (leader: string): number => {
      run.send("n1", leader, { type: "vote", term: 1 });
      run.send("n1", leader, { type: "vote", term: 2 });
      return run.wait(1).send(leader, "n1", { type: "heartbeat", term: 2 });
    };
    const heartbeats = [elect("n0"), elect("n2")];
    run.send("n3", "n0", PING);
    return heartbeats;
  });
  expect(sentences).toEqual([
    'n1 sends n0 "vote": term 2',
    'n0 sends "heartbeat" to n1',
    'n1 sends n2 "vote": term 2',
    'n2 sends "heartbeat" to n1',
  ]);
});

test("a power loss that lost a write is drawn, although it was over before the story began", () => {
  const { sentences } = tell((run) => {
    const lost = [{ kind: "data", path: "/data/log", count: 1, isTorn: false }];
    run.nemesis("power-loss", new Map([["n1", { point: null, lost }]]));
    run.start("n1");
    return [run.wait(1).send("n1", "n0", PING)];
  });
  expect(sentences?.[0]).toBe("n1 loses power; unsynced data is lost: the last write to /data/log");
});

test("a scripted duplication is drawn, although the story does not have its message", () => {
  const { sentences } = tell((run) => {
    run.nemesis("harm-links", [["n2", "n0", 0, 2]]);
    const id = run.wait(1).send("n2", "n0", PING);
    run.wait(1).deliver(id);
    return [run.wait(1).send("n0", "n1", PING)];
  });
  expect(sentences?.[0]).toMatch(
    /^n2 sends n0 .*, and it arrives twice, at 0.002 s and 0.003 s, by then 1 ms old$/,
  );
});

test("a stall is drawn by the straggler that arrived during the story, not by the last that it held", () => {
  const { sentences } = tell((run) => {
    run.nemesis("stall-links", [["n2", "n0", 100, 1]]);
    const straggler = run.wait(1).sendInFlight("n2", "n0", { type: "vote" });
    run.wait(50).sendInFlight("n2", "n0", PING);
    const first = run.wait(40).send("n1", "n0", PING);
    run.wait(10).deliver(straggler);
    return [first, run.wait(1).send("n0", "n1", PING)];
  });
  expect(sentences?.[0]).toMatch(/^n2 sends n0 "vote"/);
});

test("of a long scripted delay, the last message of each type is drawn, and the others are counted", () => {
  const { sentences, quotes } = tell((run) => {
    run.nemesis("harm-links", [["n1", "n0", 2000, 1]]);
    const types = [...Array.from({ length: 12 }, () => "status"), "vote"];
    const delayed = types.map((type) => ({ type, id: run.wait(1).sendInFlight("n1", "n0", { type }) }));
    run.wait(1987);
    const reactions: number[] = [];
    for (const { type, id } of delayed) {
      run.wait(1).deliver(id);
      if (type === "vote") reactions.push(run.send("n0", "n2", { type: "elected" }));
    }
    return reactions;
  });
  expect(sentences).toEqual([
    'n1 sends n0 "status", delayed by 2 s, until 2.013 s',
    'n1 sends n0 "vote", delayed by 2 s, until 2.014 s',
    'n0 sends "elected" to n2',
  ]);
  expect(quotes).toEqual(['Also delayed, up to 2 s old: 11 "status" messages (n1→n0).']);
});

test("a delay is drawn by a message that has arrived, and not by one in flight", () => {
  const { sentences, quotes } = tell((run) => {
    run.nemesis("harm-links", [["n1", "n0", 2000, 1]]);
    const delayed = Array.from({ length: 30 }, () => run.wait(1).sendInFlight("n1", "n0", PING));
    run.wait(1970);
    for (const id of delayed.slice(0, 5)) run.wait(1).deliver(id);
    return [run.send("n0", "n2", PING)];
  });
  expect(sentences?.filter((sentence) => sentence.includes("delayed by 2 s"))).toHaveLength(1);
  expect(quotes).toEqual(['Also delayed, up to 2 s old: 29 "ping" messages (n1→n0).']);
});

test.each([
  ["whose copy is still on its way", 2],
  ["that escaped a delay which began at the same instant", 1],
])("a message %s is not called held back", (_, copies) => {
  const { sentences } = tell((run) => {
    run.nemesis("harm-links", [["n1", "n0", 2000, copies]]);
    const id = run.sendInFlight("n1", "n0", PING);
    run.wait(10).deliver(id);
    return [id];
  });
  expect(sentences).toEqual(['n1 sends "ping" to n0']);
});

test("a cut is drawn before a message that it drops in the same instant", () => {
  const { sentences } = tell((run) => {
    run.nemesis("start-partition", isolate("n0", "n1"));
    const id = run.sendInFlight("n0", "n1", PING);
    run.drop(id);
    return [id];
  });
  expect(sentences?.[0]).toBe("partition starts: n0 | n1");
});

test("a thousand touched messages add six steps at most, and each is drawn or counted", () => {
  const { sentences, quotes } = tell((run) => {
    run.nemesis("harm-links", [["n1", "n0", 5, 2]]);
    for (let term = 0; term < 1000; term++) {
      const id = run.send("n1", "n0", { type: `type${term % 10}`, term });
      run.wait(5).deliver(id);
    }
    return [run.wait(2).send("n0", "n2", PING)];
  });
  expect(sentences).toHaveLength(7);
  expect(quotes).toEqual([
    'Also duplicated, up to 5 ms old: 99 "type4" messages (n1→n0), 99 "type5" messages (n1→n0), 99 "type6" messages (n1→n0), 697 of other types.',
  ]);
});

test("the messages that a script lost before the story ended are counted", () => {
  const { sentences, quotes } = tell((run) => {
    const dropPing = (src: string, dest: string) => {
      const id = run.wait(1).sendInFlight(src, dest, PING);
      run.events.push({ kind: "drop", at: run.events.at(-1)?.at ?? 0, id, reason: "loss" });
    };
    run.nemesis("harm-links", [["n1", "n0", 0, 0]]);
    for (let count = 0; count < 3; count++) dropPing("n1", "n0");
    const last = run.wait(1).send("n0", "n2", PING);
    dropPing("n1", "n0");
    return [last];
  });
  expect(sentences?.[0]).toBe('n1 sends n0 "ping", but the message is lost');
  expect(quotes).toEqual(['Also lost: 2 "ping" messages (n1→n0).']);
});

test("a fault that does not fit is named beneath the story", () => {
  const { sentences, quotes } = tell((run) => {
    const early = Array.from({ length: 11 }, () => run.send("n0", "n1", PING));
    run.kill("n1");
    return [...early, run.wait(1).send("n0", "n2", PING)];
  });
  expect(sentences).toHaveLength(12);
  expect(quotes).toEqual(["Not shown: at 0.001 s, n1 is killed."]);
});

test("random faults on messages are named", () => {
  const { quotes } = tell((run) => {
    run.nemesis("start-impairment", { loss: 0.1, duplicate: 0, "reorder-ms": 5, "slow-ms": new Map() });
    return [run.send("n0", "n1", PING)];
  });
  expect(quotes).toEqual(["The network was set to lose and reorder some messages."]);
});

test("faults that do not fit are named in the order of time", () => {
  const { quotes } = tell((run) => {
    const early = Array.from({ length: 11 }, () => run.send("n0", "n1", PING));
    run.kill("n1");
    run.kill("n0");
    return [...early, run.wait(1).send("n3", "n2", PING)];
  });
  expect(quotes).toEqual(["Not shown: at 0.001 s, n1 is killed; at 0.002 s, n0 is killed."]);
});
