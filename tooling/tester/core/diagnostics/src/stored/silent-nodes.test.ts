/** Uses real Maelstrom runs in which a node was muted, exited or hung, and healthy ones as controls. */

import { join } from "node:path";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { type JournalEvent, runOfEvents } from "@gossip-glomers/trace";
import { readStoredRun } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { findSilentNodes } from "./silent-nodes.ts";

const CORPUS = process.env.GLOMERS_CORPUS ?? "";

const NO_NODES: ReadonlySet<string> = new Set();

function findInRun(directory: string) {
  return findSilentNodes(readStoredRun(directory), NO_NODES);
}

test("a node that exited is found, although the results do not show it", () => {
  const stored = readStoredRun(join(MAELSTROM_RUNS, "echo/012"));
  const [finding, ...others] = findSilentNodes(stored, NO_NODES);
  expect(others).toEqual([]);
  expect(finding).toMatchObject({ kind: "silent-node", severity: "warning", node: "n0" });
  expect(finding?.summary).toMatch(
    /^n0 sent nothing more after 1\.\d{3} s\. 2 requests from clients reached it after that\./,
  );
  expect(finding?.messages).toHaveLength(2);
});

test("a node whose fault is in the log is not reported again", () => {
  expect(findSilentNodes(readStoredRun(join(MAELSTROM_RUNS, "echo/012")), new Set(["n0"]))).toEqual([]);
});

test("a node that replies without swapping src and dest is not silent", () => {
  const journal = ["echo", "echo_ok", "echo", "echo_ok"].flatMap((type, id) => {
    const message = { id, src: "c1", dest: "n0", body: { type } };
    return (["send", "recv"] as const).map((event) => ({ type: event, time: id * 1e9, message }));
  });
  expect(findSilentNodes({ journal, nodeLogs: new Map() }, NO_NODES)).toEqual([]);
});

describe("in a journal", () => {
  const event = (type: "send" | "recv", time: number, src: string, dest: string): JournalEvent => ({
    type,
    time: time * 1e9,
    message: { id: time, src, dest, body: { type: "echo" } },
  });
  const silent = (...journal: JournalEvent[]) => {
    return findSilentNodes({ journal, nodeLogs: new Map() }, NO_NODES).map(({ node }) => node);
  };

  test("a silence has the time of the report's clock, and the error that the node logged", () => {
    const journal = [
      event("send", 3, "n0", "c1"),
      event("recv", 4, "c1", "n0"),
      event("send", 9, "c1", "n0"),
    ];
    const { messages } = runOfEvents([{ kind: "send", at: 1e9, id: 3, src: "n0", dest: "c1", body: {} }]);
    const log = [
      "Traceback (most recent call last):",
      '  File "/me/node.py", line 4, in handle',
      "KeyError: 3",
    ];
    const [finding] = findSilentNodes({ journal, nodeLogs: new Map([["n0", log]]) }, NO_NODES, messages);
    expect(finding?.summary).toMatch(/^n0 sent nothing more after 1\.000 s\. .*KeyError: 3.*node\.py:4/);
  });

  test.each([
    [
      "one that the node survived",
      [
        "TypeError: no sum",
        "    at add (/me/node.js:4:1)",
        "",
        "Error: fatal",
        "    at main (/me/node.js:9:1)",
      ],
      ["error-logged", "last-error-logged"],
    ],
    [
      "none",
      ["UnhandledPromiseRejection: fatal", "    at run (node:internal/process/promises:389:7)"],
      ["last-error-logged"],
    ],
  ])("a silence names the last exception, after %s", (_, log, ids) => {
    const journal = [event("recv", 4, "c1", "n0"), event("send", 9, "c1", "n0")];
    const [finding] = findSilentNodes({ journal, nodeLogs: new Map([["n0", log]]) }, NO_NODES);
    expect(finding?.story.phrases.because.slice(1).map(({ id }) => id)).toEqual(ids);
    expect(finding?.summary).toContain("fatal");
  });

  test("a request in the last second does not count as unanswered", () => {
    const answered = [
      event("recv", 1, "c1", "n0"),
      event("send", 2, "n0", "c1"),
      event("recv", 9, "c1", "n0"),
    ];
    expect(silent(...answered)).toEqual([]);
    expect(silent(...answered, event("send", 9.5, "n1", "n2"))).toEqual([]);
    expect(silent(...answered, event("send", 10, "n1", "n2"))).toEqual(["n0"]);
  });

  test("a node that never sent a message is silent", () => {
    expect(silent(event("recv", 1, "c1", "n0"), event("send", 3, "c2", "n1"))).toEqual(["n0"]);
  });
});

describe.each(
  [
    {
      root: MAELSTROM_RUNS,
      silent: ["answers-after-6s", "debug-line-on-stdout", "exits-3", "hangs-after-3s"],
      controls: ["echo--ok-control", "echo--answers-after-3s"],
    },
    {
      root: CORPUS,
      silent: [
        "envelope-extra-key",
        "exits-0",
        "not-json-truncated-line",
        "unknown-destination",
        "unknown-source",
      ],
      controls: ["g-set--no-answer", "lin-kv--ok-slow-writes", "kafka--ok-two-nodes"],
    },
  ].filter(({ root }) => root !== ""),
)("the defects in $root", ({ root, silent, controls }) => {
  test.each(silent)("echo--%s has only n1 as a silent node", (defect) => {
    expect(findInRun(join(root, "defects", `echo--${defect}`)).map(({ node }) => node)).toEqual(["n1"]);
  });

  test.each(controls)("%s has no silent node", (run) => {
    expect(findInRun(join(root, "defects", run))).toEqual([]);
  });
});
