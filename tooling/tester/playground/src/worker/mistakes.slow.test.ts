/** The explanation that a learner reads for each typical mistake, and the line that is marked. */

import { phrase, render } from "@gossip-glomers/diagnostics";
import { ANY_WORD, regex, toPattern } from "@gossip-glomers/diagnostics/testing";
import { describe, expect, test } from "vitest";
import { NEVER_READ } from "../../test/expected-failures.ts";
import {
  assertFinished,
  type Edit,
  editSolution,
  editStarter,
  runStep,
  runWorkspace,
} from "../../test/run-in-node.ts";
import { getStep } from "../lessons/steps.ts";
import { createWorkspace, type RunSettings } from "../workspace/workspace.ts";

/** Writes the retry of step 3c with `try` and `await`, as many learners do. */
const RETRY_WITH_AWAIT: Edit = [
  /function sendUntilAcknowledged.*?\n {2}\}/s,
  `async function sendUntilAcknowledged(neighbour, message) {
    try {
      await node.rpc(neighbour, broadcast.broadcast, { message });
    } catch {
      sendUntilAcknowledged(neighbour, message);
    }
  }`,
];

/** Returns the leading story of a step's short run, with the editor's note and the text of the marked line. */
async function explain(stepId: string, code: string, settings: Partial<RunSettings> = {}) {
  const response = await runWorkspace({ ...createWorkspace(getStep(stepId)), code, ...settings });
  assertFinished(response);
  const story = response.data.findings[0]?.story;
  const note = response.error ?? response.blame;
  const markedLine = note === null ? undefined : code.split("\n")[note.line - 1];
  return { ...story, note: note?.text, markedLine };
}

function explainStarter(stepId: string, ...edits: readonly Edit[]) {
  return explain(stepId, editStarter(stepId, ...edits));
}

function explainSolution(stepId: string, ...edits: readonly Edit[]) {
  return explain(stepId, editSolution(stepId, ...edits));
}

/** Matches the `update` method, which solves step 4. Does not match "Lost update". */
const UPDATE_METHOD = /(?<!Lost )update/;

describe("the wording", () => {
  test.each([
    ["2", "node.id", /^$/],
    ["4", UPDATE_METHOD, /n\d/],
  ])("of the first run of step %s does not give away %s", async (stepId, remedy, explanation) => {
    const { because } = await explainStarter(stepId);
    expect(because).toMatch(explanation);
    expect(because).not.toMatch(remedy);
  });

  test("of a lost update does not give away the third hint once the code is edited", async () => {
    const { because } = await explainStarter("4", ["export", "// Edited.\nexport"]);
    expect(because).toContain(render(phrase("advice-cas-would-notice")));
    expect(because).not.toMatch(UPDATE_METHOD);
  });

  test("prints values as JavaScript, not as EDN", async () => {
    const { headline } = await explainStarter("2", ["id: count", "id: null"]);
    expect(headline).toBe(
      render(phrase("duplicate-id", { nodes: ["n0", "n1", "n2"], value: { edn: "null" }, count: 3 })),
    );
    expect((await explainStarter("2", ["id: count", "id: { count }"])).headline).toContain("{count: 1}");
  });
});

describe("the marked line", () => {
  test("is absent for a stale read from a store", async () => {
    const { because, markedLine } = await explainSolution("4", ["await kv.sync();", ""]);
    expect(because).toContain(render(phrase("advice-service-may-be-stale", { service: "seq-kv" })));
    expect(because).not.toContain("sync");
    expect(markedLine).toBeUndefined();
  });

  test("is absent for reordered messages", async () => {
    const reordering = getStep("6c").options.replace(" --fifo", "");
    const lastArrivalWins = editSolution(
      "6a",
      ["type Node,", "message, type Node,"],
      ["export", 'const replicate = message("replicate");\nexport'],
      [
        'results.push(["w"',
        'for (const peer of node.peers) node.send(peer, replicate, { key, value });\nresults.push(["w"',
      ],
      ["node.serve", "node.on(replicate, ({ key, value }) => void registers.set(key, value));\nnode.serve"],
    );
    const { because, markedLine, steps } = await explain("6c", lastArrivalWins, {
      options: reordering,
      seed: 1,
    });
    const ignored = phrase("write-ignored", { from: "n1", to: "n0", value: ANY_WORD });
    expect(because).toMatch(regex`^${ignored}`);
    const rootCause = steps?.find(({ isRootCause }) => isRootCause);
    expect(rootCause?.phrase).toMatchObject({
      id: "step-overtaken",
      params: { step: { id: "step-sends-body", params: { from: "n1", to: "n0" } } },
    });
    expect(rootCause?.sentence).toMatch(/"replicate".* key \d+, value \d+/);
    expect(markedLine).toBeUndefined();
  });

  test("is absent for a value that was not stored", async () => {
    const { headline, markedLine } = await explainStarter("3a");
    expect(headline).toMatch(NEVER_READ);
    expect(markedLine).toBeUndefined();
  });

  test("of an invalid destination in a helper is the helper's call", async () => {
    const { headline, markedLine } = await explainSolution(
      "3c",
      RETRY_WITH_AWAIT,
      [/catch \{\n.*/, "catch {"],
      ["src) sendUntilAcknowledged(neighbour, message)", "src) sendUntilAcknowledged(message)"],
    );
    expect(headline).toBe("The destination must be one name, such as n1; it was 0");
    expect(markedLine).toContain("sendUntilAcknowledged(message)");
  });

  test("of an invalid destination is shown although the rpc is retried for ever", async () => {
    const edit: Edit = ["src) sendUntilAcknowledged(neighbour,", "src) sendUntilAcknowledged(neighbours,"];
    const { headline, markedLine } = await explainSolution("3c", edit);
    expect(headline).toMatch(/^The destination must be one name/);
    expect(markedLine).toContain("sendUntilAcknowledged(neighbours");
  });

  test("of an invalid destination is shown although a catch callback swallows the error", async () => {
    const edit: Edit = ["src) sendUntilAcknowledged(neighbour,", "src) sendUntilAcknowledged(neighbours,"];
    const { headline, markedLine } = await explainSolution("3c", edit, [/\.catch.*/, ".catch(() => {});"]);
    expect(headline).toMatch(/^The destination must be one name/);
    expect(markedLine).toContain("sendUntilAcknowledged(neighbours");
  });

  test.each(["setTimeout", "setInterval", "setImmediate"])(
    "of an error in a callback of %s is the line that threw it, and the node goes on",
    async (setTimer) => {
      const code = editSolution("2", [
        "return {",
        `${setTimer}(() => {\nnode.cache.clear();\n}, 1000);\nreturn {`,
      ]);
      const response = await runWorkspace({ ...createWorkspace(getStep("2")), code });
      const line = code.split("\n").indexOf("node.cache.clear();") + 1;
      const error = { text: expect.stringContaining("clear"), line };
      expect(response).toMatchObject({ kind: "finished", data: { valid: true }, error });
    },
  );

  test("is absent for too many messages", async () => {
    expect((await explainStarter("3d")).markedLine).toBeUndefined();
  });
});

describe("an error or a slip in the code", () => {
  test("a change that returns nothing is the headline, and nothing else is blamed", async () => {
    const { headline, phrases, markedLine } = await explainSolution("4", [
      "=> total + delta",
      "=> { total + delta; }",
    ]);
    expect(headline).toMatch(/the change returned undefined: missing `return`\?$/);
    expect(JSON.stringify(phrases?.because)).not.toMatch(/refused|failed-without-reason/i);
    expect(markedLine).toContain("kv.update");
  });

  test("reading a field that the request lacks is reported if the run fails", async () => {
    expect(await explainStarter("3a", ["{ message }", "{ number }"])).toMatchObject({
      headline: "broadcast has no `number`; it has `message`",
      because: expect.stringMatching(`^It happened on line 10\\. ${NEVER_READ.source}`),
    });
  });

  test("a missing field is not reported if the run passes, or if it has a default", async () => {
    const passing = await explainSolution("3a", ["({ message })", "({ number, message })"]);
    expect(passing.note).toBeUndefined();
    const withDefault = await explainStarter("3a", ["{ message }", "{ message, hops = 0 }"]);
    expect(withDefault.headline).toMatch(NEVER_READ);
  });

  test("a reply that is not an object is reported at its handler", async () => {
    const bareValue = ['{ value: await kv.readOr("total", 0) }', 'await kv.readOr("total", 0)'] as const;
    expect(await explainSolution("4", bareValue)).toMatchObject({
      note: expect.stringMatching(/^`read` returned \d+\. Return an object, or nothing$/),
      markedLine: expect.stringContaining("read("),
    });
    expect(await explainSolution("3a", ["{ messages: [...seen] }", "[...seen]"])).toMatchObject({
      note: expect.stringMatching(/^`read` returned a list\./),
      markedLine: expect.stringContaining("read("),
    });
  });

  test("an error that the code catches is reported if the run fails", async () => {
    const helper = "const greet = async (to) => { try { await node.rpc(to); } catch {} };\n";
    const { headline } = await explainStarter(
      "3c",
      ["export", `${helper}export`],
      [/node\.send.*/, "greet(neighbour);"],
    );
    expect(headline).toBe("`node` is only available inside `server`");
  });

  test("an rpc without await is reported at the rpc", async () => {
    expect(await explainSolution("3c", RETRY_WITH_AWAIT, ["await node.rpc", "node.rpc"])).toMatchObject({
      headline: "`catch` did not run: `await` is missing before `node.rpc`",
      markedLine: expect.stringContaining("node.rpc("),
    });
  });

  test.each([
    ["3b", "send", '{ type: "broadcast", message }', "pass (receiver, type, content)"],
    ["3c", "rpc", '{ type: "broadcast", message }', "node.rpc takes (receiver, type, content)"],
    ["3b", "send", "{ message }", "pass (receiver, type, content)"],
    ["3b", "send", "broadcast.broadcast", "reject this broadcast: `message` is missing"],
    ["3b", "send", "broadcast.broadcast, { number: message }", "`message` is missing"],
  ])("in step %s, node.%s(neighbour, %s) is reported at the call", async (stepId, method, rest, text) => {
    expect(await explainSolution(stepId, ["broadcast.broadcast, { message }", rest])).toMatchObject({
      headline: expect.stringContaining(text),
      markedLine: expect.stringContaining(`.${method}(`),
    });
  });

  test("a retry that forgets an argument is reported at the rpc", async () => {
    const edit: Edit = [/catch \{\n.*/, "catch { sendUntilAcknowledged(neighbour);"];
    expect(await explainSolution("3c", RETRY_WITH_AWAIT, edit)).toMatchObject({
      headline: "broadcast is sent without `message`",
      markedLine: expect.stringContaining(".rpc("),
    });
  });
});

test("a node that stores nothing and returns every likely number fails", async () => {
  const response = await runStep("3a", editStarter("3a", ["[...seen]", "[...Array(1000).keys()]"]));
  expect(response).toMatchObject({ data: { valid: false } });
});

describe("state outside of the module", () => {
  test("on globalThis belongs to one node", async () => {
    const { phrases } = await explainStarter("2", [
      "id: count",
      "id: (globalThis.n = (globalThis.n ?? 0) + 1)",
    ]);
    expect(phrases?.headline).toMatchObject({ id: "duplicate-id", params: { nodes: { length: 3 } } });
  });

  test("on globalThis is a variable of that node", async () => {
    const { headline } = await explainSolution("3b", ["const seen", "globalThis.seen"]);
    expect(headline).toBeUndefined();
  });

  test("on an imported object is detected", async () => {
    const code = editStarter("3b", ["new Set<Json>()", "(broadcast.read.shared ??= new Set())"]);
    expect(await runStep("3b", code)).toMatchObject({
      kind: "stopped",
      headline: expect.stringContaining("no node had sent it a message yet"),
    });
  });
});

describe("the advice", () => {
  test.each<[step: string, right: string, wrong: string, advice: string]>([
    ["3b", "broadcast.broadcast", "broadcast", "such as `broadcast.broadcast`"],
    ["3b", "send(neighbour", "send(neighbours", "The destination must be one name, such as n1; it was n"],
    ["3b", "{ message });", "message);", "Send an object such as { message }, not 0"],
    ["4", "(total = 0) => total + delta", "delta", "the change must be a function"],
    ["4", "total = 0", "total", "A new key needs a default"],
  ])("in step %s names the slip from %j to %j", async (stepId, right, wrong, advice) => {
    const { headline, because } = await explainSolution(stepId, [right, wrong]);
    expect(`${headline} ${because}`).toContain(advice);
  });
});

describe("the cause", () => {
  test("of a retry that never runs is the one message that was lost", async () => {
    const { because } = await explainSolution("3c", RETRY_WITH_AWAIT, ["await node.rpc", "node.send"]);
    const lost = phrase("write-lost", {
      from: ANY_WORD,
      to: ANY_WORD,
      value: ANY_WORD,
      attemptCount: 1,
      reason: "partition",
      isFinal: true,
    });
    expect(because).toMatch(regex`^${lost}$`);
  });

  test("of batches that are collected but never sent is that nodes send nothing", async () => {
    const { because } = await explainSolution("3e", [/node\.sendUntilAcknowledged\(.*?;/s, ""]);
    expect(because).toMatch(toPattern(phrase("no-messages-between-nodes", { node: ANY_WORD })));
  });

  test("of a node that ignores its peers is a value that it received", async () => {
    const { phrases } = await explainSolution("3c", [
      "({ message }, { src }) {",
      "({ message }, { src }) {\nif (node.peers.includes(src)) return;",
    ]);
    expect(["write-ignored", "number-delivered"]).toContain(phrases?.because[0]?.id);
  });
});

describe("a slip that JavaScript accepts", () => {
  test("is logged if clearInterval gets a node's timer", async () => {
    const code = editSolution("2", ["return {", "clearInterval(node.every(1000, () => {}));\nreturn {"]);
    const response = await runWorkspace({ ...createWorkspace(getStep("2")), code });
    assertFinished(response);
    expect(response.trace).toContain("Call timer.cancel()");
  });

  test("is explained if for...in yields the destinations", async () => {
    const { because } = await explainSolution("3b", [" of neighbours", " in neighbours"]);
    expect(because).toContain(render(phrase("advice-name-not-index")));
  });
});
