import { runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { runFromMessages, type ScriptedMessage } from "../../test/message-run.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { explainLostCommits } from "./lost-commits.ts";

type Offsets = { readonly [key: string]: number };

/** A client commits at a node, which acknowledges it. */
function commit(client: string, node: string, offsets: Offsets): readonly ScriptedMessage[] {
  return [
    [client, node, { type: "commit_offsets", msg_id: 1, offsets }],
    [node, client, { type: "commit_offsets_ok", in_reply_to: 1 }],
  ];
}

/** A client asks for the offsets of key "k", and gets these. */
function list(client: string, node: string, offsets: Offsets): readonly ScriptedMessage[] {
  return [
    [client, node, { type: "list_committed_offsets", msg_id: 2, keys: ["k"] }],
    [node, client, { type: "list_committed_offsets_ok", in_reply_to: 2, offsets }],
  ];
}

function listWarnings(...exchanges: readonly (readonly ScriptedMessage[])[]): readonly string[] {
  const run = runFromMessages(...exchanges.flat());
  const findings = explainLostCommits(run);
  expect(verifyFactsOf(findings, run.events)).toEqual([]);
  return findings.map(({ kind, node }) => `${kind} ${node}`);
}

describe("warns of a node", () => {
  test("that acknowledges a commit and later lists no offset", () => {
    const [finding, ...others] = explainLostCommits(
      runFromMessages(...commit("c1", "n0", { k: 7, other: 1 }), ...list("c2", "n0", { other: 1 })),
    );
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      kind: "lost-commit",
      severity: "warning",
      node: "n0",
      // The commit, the listing, and the reply to each.
      messages: [0, 1, 2, 3],
    });
    expect(finding?.story.headline).toMatch(/^n0 did not list offset 7 of key "k", .* the commit\.$/);
    expect(finding?.story.steps.at(-1)?.sentence).toBe("n0 lists no offset for key k");
  });

  test("that lists a lower offset than was ever committed", () => {
    const exchanges = [
      commit("c1", "n0", { k: 7 }),
      commit("c1", "n0", { k: 9 }),
      list("c2", "n0", { k: 6 }),
    ];
    expect(listWarnings(...exchanges)).toEqual(["lost-commit n0"]);
  });

  test("whose committed offset never advances", () => {
    const commits = [commit("c1", "n0", { k: 5 }), commit("c2", "n0", { k: 9 })];
    expect(listWarnings(...commits, list("c3", "n0", { k: 5 }))).toEqual(["lost-commit n0"]);
  });

  test("that keeps the lowest commit, even if another node had a still lower one", () => {
    const commits = [
      commit("c1", "n1", { k: 2 }),
      commit("c1", "n0", { k: 5 }),
      commit("c2", "n0", { k: 9 }),
    ];
    expect(listWarnings(...commits, list("c3", "n0", { k: 5 }))).toEqual(["lost-commit n0"]);
  });

  test("only once, however many commits it forgets", () => {
    const exchanges = ["n0", "n1"].flatMap((node) => [
      commit("c1", node, { k: 7 }),
      list("c1", node, {}),
      list("c1", node, {}),
    ]);
    expect(listWarnings(...exchanges)).toEqual(["lost-commit n0", "lost-commit n1"]);
    expect(explainLostCommits(runFromMessages(...exchanges.flat()))[0]?.summary).toContain(
      "There is 1 more finding.",
    );
  });
});

describe("an omitted commit", () => {
  const omission = [...commit("c1", "n0", { k: 7 }), ...list("c2", "n0", {})];

  test.each([
    [7, "It listed it later."],
    [9, "It listed offset 9 later."],
  ])("is not called lost if the node later lists offset %i", (k, ending) => {
    const [finding] = explainLostCommits(runFromMessages(...omission, ...list("c3", "n0", { k })));
    expect(finding?.story.headline).toMatch(/^n0 did not yet list offset 7 of key "k", /);
    expect(finding?.story.headline).toContain(`after it acknowledged the commit. ${ending}`);
  });

  test("is lost if the node still omits it after ten seconds, whatever other nodes list", () => {
    const { events } = runFromMessages(...omission, ...list("c3", "n1", { k: 7 }));
    const slowed = runOfEvents(events.map((event, index) => ({ ...event, at: index * 10e9 })));
    expect(explainLostCommits(slowed)[0]?.story.headline).toBe('n0 lost committed offset 7 of key "k".');
  });
});

describe("accepts", () => {
  test("the highest commit, or the last", () => {
    const commits = [commit("c1", "n0", { k: 9 }), commit("c2", "n0", { k: 5 })];
    for (const k of [5, 9]) expect(listWarnings(...commits, list("c3", "n0", { k }))).toEqual([]);
  });

  test("either of two concurrent commits", () => {
    const low = commit("c1", "n0", { k: 5 });
    const commits = [low.slice(0, 1), commit("c2", "n0", { k: 9 }), low.slice(1)];
    for (const k of [5, 9]) expect(listWarnings(...commits, list("c3", "n0", { k }))).toEqual([]);
  });

  test("an earlier commit on another node, which a logical clock may order last", () => {
    const commits = [commit("c1", "n1", { k: 5 }), commit("c2", "n0", { k: 9 })];
    expect(listWarnings(...commits, list("c3", "n0", { k: 5 }))).toEqual([]);
  });

  test("a shared store that lists the lower offset which was committed last, on another node", () => {
    const commits = [commit("c1", "n1", { k: 6 }), commit("c2", "n0", { k: 2 })];
    expect(listWarnings(...commits, list("c3", "n1", { k: 2 }))).toEqual([]);
  });

  test("a node that lacks the commits of another", () => {
    expect(listWarnings(commit("c1", "n0", { k: 7 }), list("c2", "n1", {}))).toEqual([]);
  });

  test("a listing that began before the commit was acknowledged", () => {
    const [request, reply] = list("c2", "n0", {});
    if (request === undefined || reply === undefined) throw new Error("two messages");
    expect(listWarnings([request], commit("c1", "n0", { k: 7 }), [reply])).toEqual([]);
  });

  test("a listing that lacks a commit which was never acknowledged", () => {
    const requestOnly = commit("c1", "n0", { k: 7 }).slice(0, 1);
    expect(listWarnings(requestOnly, list("c2", "n0", {}))).toEqual([]);
  });
});
