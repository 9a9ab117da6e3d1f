/** Whatever a node does, its run ends, and says what happened in which line. */
import { expect, test } from "vitest";
import { solutionOf } from "../lessons/nodes.ts";
import { stepOf } from "../lessons/steps.ts";
import { orderOf } from "../order.ts";
import { freshWork } from "../work.ts";
import type { Note, Outcome } from "./outcome.ts";
import { run } from "./run.ts";

/** An echo node whose answer is made in line 6. */
const answering = (line: string): string => `import { echo } from "@gossip-glomers/protocol";

export function server(node) {
  node.serve(echo, {
    async echo({ echo }) {
      ${line}
      return { echo };
    },
  });
}
`;

async function complaintOf(code: string): Promise<Partial<Note> | null> {
  const order = orderOf({
    step: "1",
    code,
    options: "-w echo --node-count 1 --time-limit 1 --rate 1",
    seed: 1,
  });
  if ("text" in order) return order;
  const outcome = await new Promise<Outcome>((done, fail) => run(order, done).then(done, fail));
  if (!("headline" in outcome)) return outcome.error;
  return { text: outcome.headline, ...(outcome.line !== null && { line: outcome.line }) };
}

test("nodes that are flooded: the story tells with what, and which line sent it", async () => {
  const code = `import { broadcast, message } from "@gossip-glomers/protocol";

export function server(node) {
  async function tell(other, number) {
    await node.rpc(other, message("news"), { number }).catch(() => tell(other, number));
  }
  node.serve(broadcast, {
    topology() {},
    broadcast: ({ message }) => node.peers.forEach((other) => tell(other, message)) ?? {},
    read: () => ({ messages: [] }),
  });
}
`;
  const order = orderOf({ step: "3d", code, options: "-w broadcast --node-count 9 --rate 50", seed: 1 });
  if ("text" in order) throw new Error(order.text);
  const outcome = await new Promise<Outcome>((done, fail) => run(order, done).then(done, fail));
  expect(outcome).toMatchObject({
    headline: expect.stringMatching(/^n\d has no handler for “news”\.$/),
    line: 5,
  });
});

test("nodes that are flooded because a handler throws: the error is told, and what the message lacks", async () => {
  const step = stepOf("3e");
  if (step === null) throw new Error("there is no step 3e");
  const code = solutionOf(step).replace("({ numbers })", "({ number })").replace("of numbers)", "of number)");
  const order = orderOf({ ...freshWork(step), code: code.replace("const number of", "const one of") });
  if ("text" in order) throw new Error(order.text);
  expect(await new Promise<Outcome>((done, fail) => run(order, done).then(done, fail))).toMatchObject({
    headline: "number is not iterable. news has no `number`; it has `numbers`",
    line: 38,
  });
});

test.each([
  ["an endless loop", answering("while (true) {}"), /loop does not seem to end/, 6],
  [
    "a function that starts itself for ever",
    answering("async function f(n) { try { await null; f(n); } catch {} } f(1);"),
    /code does not seem to end/,
    6,
  ],
  ["an exception", answering("null.length;"), /Cannot read properties of null/, 6],
  ["an unknown name", answering("sent(echo);"), /sent is not defined/, 6],
  [
    "a name without its import",
    'export function server(node) {\n  const news = message("news");\n}',
    /^message is not defined: import it from "@gossip-glomers\/protocol"$/,
    2,
  ],
  [
    "a mistake that is caught, and tried again at once",
    answering("function f() { try { hello(); } catch { f(); } } f();"),
    /^hello is not defined$/,
    6,
  ],
  [
    "a store outside of the server",
    'import { seqKv } from "@gossip-glomers/kv-client";\nconst store = seqKv(node);',
    /^`node` is only available inside `server`$/,
    2,
  ],
  ["a mistake in writing", answering("const = 1;"), /Unexpected token/, 6],
  ["an exception at the start", "\n\nthrow new Error('not today');", /not today/, 3],
  ["an unknown package", 'import { x } from "lodash";\nx();', /no package lodash/, 1],
  ["no server", "const a = 1;", /must export a function named server/, undefined],
])("%s", async (_, code, words, line) => {
  const complaint = await complaintOf(code);
  expect(complaint?.text).toMatch(words);
  expect(complaint?.line).toBe(line);
});
