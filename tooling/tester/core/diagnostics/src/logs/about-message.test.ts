import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { verifyFact } from "../../test/proofs/proofs.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { messageStep } from "../steps/steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { addLogQuotes } from "./about-message.ts";

const REFUSAL = "gossip from n0 failed with error 10: unknown message type gossip";
const TRACEBACK = [
  "future: <Task finished exception=KeyError('value')>",
  "Traceback (most recent call last):",
  '  File "/app/node.py", line 18, in handle',
  '    values.add(body["value"])',
  "KeyError: 'value'",
];

/**
 * Verifies and returns the log quotes for a story. The story shows the messages in `ids`, and blames the
 * last.
 */
function quote({ events }: RunBuilder, ids: readonly number[], stated: readonly Phrase[] = []): string[] {
  const run = runOfEvents(events);
  const messages = ids.flatMap((id) => run.messages.get(id) ?? []);
  const steps = messages.map((message) =>
    messageStep(run, message, { isRootCause: message.id === ids.at(-1) }),
  );
  const quotes = addLogQuotes(run, {}, steps, stated, []);
  const raw = readRawTrace(events, () => []);
  expect(quotes.flatMap((fact) => verifyFact(fact, raw))).toEqual([]);
  return quotes.map((line) => render(line));
}

test("the last line before the node's next input is quoted, unless it only records a message", () => {
  const run = new RunBuilder();
  run.log("n1", "starting");
  const gossip = run.send("n0", "n1", { type: "gossip" });
  run.log("n1", "looking", "nobody waits for it", '12:00:01 Sent {"src":"n1"}');
  run.send("n2", "n1", { type: "ping" });
  run.log("n1", "pong");
  expect(quote(run, [gossip])).toEqual(["stderr of n1 at 0.000 s: nobody waits for it"]);
});

test("the end of a dump of several lines is not quoted", () => {
  const run = new RunBuilder();
  const gossip = run.send("n0", "n1", { type: "gossip" });
  run.log("n1", "Body {", "    id: 3,", "}");
  expect(quote(run, [gossip])).toEqual([]);
});

test("a line that names the type and the sender is found behind further input, but not much later", () => {
  const run = new RunBuilder();
  const early = run.send("n0", "n1", { type: "gossip" });
  const gossip = run.wait(500).send("n0", "n1", { type: "gossip" });
  run.send("n2", "n1", { type: "gossip" });
  run.log("n1", REFUSAL.replace("n0", "n2"), REFUSAL);
  expect(quote(run, [gossip])).toEqual([`stderr of n1 at 0.500 s: ${REFUSAL}`]);
  expect(quote(run, [early])).toEqual([]);
});

test("a marked reply has the log of a peer's message that the story brings to its node", () => {
  const run = new RunBuilder();
  const gossip = run.send("n0", "n1", { type: "gossip" });
  run.log("n1", REFUSAL);
  const read = run.wait(500).send("c1", "n1", { type: "read", msg_id: 1 });
  run.log("n1", "serving a read");
  const reply = run.send("n1", "c1", { type: "read_ok", in_reply_to: 1 });
  expect(quote(run, [gossip, read, reply])).toEqual([`stderr of n1 at 0.000 s: ${REFUSAL}`]);
});

test("an exception is one error and its line of code, and is left out if the story states it", () => {
  const run = new RunBuilder();
  const gossip = run.send("n0", "n1", { type: "gossip" });
  run.log("n1", ...TRACEBACK, "going on");
  expect(quote(run, [gossip])).toEqual([
    `n1 logged "KeyError: 'value'", from node.py:18.`,
    'node.py:18: values.add(body["value"])',
  ]);
  expect(quote(run, [gossip], [phrase("logged-then", { node: "n1", text: "KeyError: 'value'" })])).toEqual(
    [],
  );
});
