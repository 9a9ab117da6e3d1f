/** What a learner reads of a typical mistake, and the line that is marked with it. */
import { expect, test } from "vitest";
import { solutionOf, startOf } from "../lessons/nodes.ts";
import { stepOf } from "../lessons/steps.ts";
import { orderOf } from "../order.ts";
import { freshWork } from "../work.ts";
import { run } from "./run.ts";

async function storyOf(id: string, edit: (code: { start: string; solution: string }) => string) {
  const step = stepOf(id);
  if (step === null) throw new Error(`there is no step ${id}`);
  const code = edit({ start: startOf(step), solution: solutionOf(step) });
  const order = orderOf({ ...freshWork(step), code });
  if ("text" in order) throw new Error(order.text);
  const outcome = await run(order, () => {});
  if (!("data" in outcome)) throw new Error(outcome.headline);
  const story = outcome.data.findings[0]?.story;
  const note = outcome.error ?? outcome.mark;
  return { ...story, note: note?.text, source: code.split("\n")[(note?.line ?? 0) - 1] };
}

test("an id is made of what JavaScript has", async () => {
  expect(await storyOf("2", ({ start }) => start)).toMatchObject({
    because: expect.stringContaining("Put node.id into the id."),
  });
  const { headline, because } = await storyOf("2", ({ start }) =>
    start.replace("id: count", "id: undefined + 1"),
  );
  expect(headline).toContain("the same id, null");
  expect(because).toContain("NaN");
});

test("an old answer of a store belongs to the line that asked", async () => {
  const { because, source } = await storyOf("4", ({ solution }) =>
    solution.replace("await store.sync();", ""),
  );
  expect(because).toContain("Before reading, call store.sync().");
  expect(source).toContain("store.readOr");
});

test("who sends an emptied list again is told so", async () => {
  const batching = stepOf("3e");
  const { because } = await storyOf("3c", () =>
    (batching === null ? "" : solutionOf(batching)).replace(
      "waiting = [];\n  });",
      "waiting.length = 0;\n  });",
    ),
  );
  expect(because).toContain("Does a retry send the list that you have emptied since?");
});

test("a change that returns nothing is told so, and nothing else is blamed", async () => {
  const { headline, because, source } = await storyOf("4", ({ solution }) =>
    solution.replace("=> total + delta", "=> { total + delta; }"),
  );
  expect(headline).toMatch(/the change returned undefined: missing `return`\?$/);
  expect(because).not.toContain("refused");
  expect(source).toContain("store.update");
});

test("messages that overtake each other are named, and the line that sends them is marked", async () => {
  const { because, source, steps } = await storyOf("6c", ({ start }) => start);
  expect(because).toMatch(/^n0 told n1 of (\d+), and then of \d+, but \1 arrived last\./);
  expect(steps?.find(({ isGuilty }) => isGuilty)?.sentence).toMatch(
    /^n0 sends n1 "news": key \d+, value \d+, but it is overtaken$/,
  );
  expect(source).toContain("node.send");
});

test("a value that was not kept: the handler that got it is marked, and not the answer that lacks it", async () => {
  expect(await storyOf("3a", ({ start }) => start)).toMatchObject({
    note: "A message with 0 came here, but n0 never showed it",
    source: expect.stringContaining("broadcast({ message }) {"),
  });
  expect(await storyOf("3e", ({ solution }) => solution.replace("seen.add(number)", "number"))).toMatchObject(
    {
      note: expect.stringMatching(/^A message with 0 came here, but n\d+ never showed it$/),
      source: expect.stringContaining("node.on(news"),
    },
  );
});

test("a field that the message does not have is named, unless the run is good", async () => {
  expect(await storyOf("3a", ({ start }) => start.replace("{ message }", "{ number }"))).toMatchObject({
    headline: "broadcast has no `number`; it has `message`",
    because: expect.stringMatching(/^It happened on line 7\. n0 never showed the number 0/),
  });
  const optional = await storyOf("3a", ({ solution }) =>
    solution.replace("({ message })", "({ number, message })"),
  );
  expect(optional.note).toBeUndefined();
  const withDefault = await storyOf("3a", ({ start }) =>
    start.replace("{ message }", "{ message, hops = 0 }"),
  );
  expect(withDefault.headline).toMatch(/^n0 never showed the number 0/);
});

test.each([
  [
    "4",
    "await store.update",
    "return store.update",
    /^`add` returned \d+\. Return an object, or nothing$/,
    "add(",
  ],
  ["3a", "{ messages: [...seen] }", "[...seen]", /^`read` returned a list\./, "read("],
])(
  "in step %s, a reply that is no object is told at its handler",
  async (id, right, wrong, words, handler) => {
    const { note, source } = await storyOf(id, ({ solution }) => solution.replace(right, wrong));
    expect(note).toMatch(words);
    expect(source).toContain(handler);
  },
);

test("an error that the code catches is told, if the run goes wrong", async () => {
  const greet = "const greet = async (to) => { try { await node.rpc(to); } catch {} };\n";
  const { headline } = await storyOf("3c", ({ start }) =>
    start.replace("export", `${greet}export`).replace(/node\.send.*/, "greet(other);"),
  );
  expect(headline).toBe("`node` is only available inside `server`");
});

test.each([
  ["await node.rpc", "node.rpc", "`catch` did not run: `await` is missing before `node.rpc`"],
  [
    "catch {\n      tell(other, message)",
    "catch {\n      tell(other)",
    "broadcast is sent without `message`. Did the function get it?",
  ],
])("in step 3c, %j became %j: what is wrong is told, at the line that sends", async (right, wrong, words) => {
  const { headline, source } = await storyOf("3c", ({ solution }) => solution.replace(right, wrong));
  expect(headline).toBe(words);
  expect(source).toContain("node.rpc(");
});

test.each([
  ["2", "`${node.id}-${count}`", "node.id", "Is the count part of the id?"],
  ["3b", "broadcast.broadcast", "broadcast", "such as `broadcast.broadcast`"],
  ["3c", "node.rpc", "node.send", "node.send does not throw when a message is lost."],
  ["3c", "{\n      tell(other, message);", "{ /* Again */", "Is catch empty?"],
  ["3b", "send(other", "send(neighbours", "The destination must be one name, such as n1; it was n"],
  ["3e", "tell(other, waiting);", "{ tell(other, waiting); waiting = []; }", "emptied inside the loop?"],
  ["3b", "{ message });", "message);", "Send an object such as { message }, not 0"],
  ["3d", "if (node.peers", "if (!node.peers", "Is the check of src reversed?"],
  ["4", "(total = 0) => total + delta", "delta", "the change must be a function"],
  ["4", "total = 0", "total", "A new key needs a default"],
])("in step %s, %j became %j: the advice names that slip", async (id, right, wrong, words) => {
  const { headline, because } = await storyOf(id, ({ solution }) => solution.replace(right, wrong));
  expect(`${headline} ${because}`).toContain(words);
});

test.each([
  ["3d", /\/\/ 1\. .*/, "if (node.peers.includes(src)) return;", "Loop over node.peers."],
  ["3e", /for .*\[message\]\);/, "waiting.push(message);", "Does node.every send the list yet?"],
])("halfway through step %s, the advice is to go on", async (id, place, change, words) => {
  expect((await storyOf(id, ({ start }) => start.replace(place, change))).because).toContain(words);
});

test("a wrong name that a helper was given is told at the call", async () => {
  const { headline, source } = await storyOf("3c", ({ solution }) =>
    solution
      .replace("tell(other, message);\n    }\n  }", "}\n}")
      .replace(") tell(other, message)", ") tell(message)"),
  );
  expect(headline).toBe("The destination must be one name, such as n1; it was 0");
  expect(source).toContain("tell(message)");
});

test("a check of seen that comes after the add is asked about", async () => {
  const late =
    "seen.add(message);\nif (seen.has(message)) return;\nnode.send(neighbours[0], broadcast.broadcast, { message });";
  const { because } = await storyOf("3b", ({ start }) => start.replace("seen.add(message);", late));
  expect(because).toContain("Does it check seen after adding the number?");
});

test("a node that sends too many messages: the line that sends them is marked", async () => {
  expect(await storyOf("3d", ({ start }) => start)).toMatchObject({
    note: "this line sent 6,400 messages",
    source: expect.stringContaining("of neighbours) tell("),
  });
  const direct = await storyOf("3d", ({ start }) =>
    start.replace(
      "neighbours) tell(other, message)",
      "neighbours)\nnode.send(other, broadcast.broadcast, { message })",
    ),
  );
  expect(direct.source).toContain("node.send(");
});

test("a node that ignores the others is not said to ask for values by its greatest", async () => {
  const { because } = await storyOf("3c", ({ solution }) =>
    solution.replace("({ message }) {", "({ message }, { src }) {\nif (node.peers.includes(src)) return;"),
  );
  expect(because).toContain("Does it keep what other nodes send it?");
});
