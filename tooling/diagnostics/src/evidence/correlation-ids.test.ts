import { runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { Journal } from "./journal.ts";

test("an answer repeats the number of what it answers, whatever the field is called", () => {
  const script = new Script();
  const pairs = [3, 4, 5].map((x) => [
    script.message(10 * x, "n0", "n1", { type: "news", x, value: 7 }),
    script.message(10 * x + 2, "n1", "n0", { type: "got", x }),
  ]);
  const run = runOfEvents(script.events);
  const journal = Journal.of(run);
  for (const [asked = -1, answer = -1] of pairs) {
    const [request, reply] = [run.messages.get(asked), run.messages.get(answer)];
    expect(reply && journal.requestOf(reply)).toBe(request);
    expect(request && journal.replyTo(request)).toBe(reply);
  }
});

test("a number that is the same only now and then answers nothing", () => {
  const script = new Script();
  for (const x of [3, 4, 5]) script.message(10 * x, "n0", "n1", { type: "news", x });
  const ids = [3, 9, 5].map((x) => script.message(100 + x, "n1", "n0", { type: "other", x }));
  const run = runOfEvents(script.events);
  for (const id of ids) {
    const message = run.messages.get(id);
    expect(message && Journal.of(run).requestOf(message)).toBeUndefined();
  }
});

test("a question that is answered by its msg_id answers nothing, though a field repeats another question's", () => {
  const script = new Script();
  const ids = [0, 1, 2].map((key) => {
    const at = 10 * key;
    script.message(at, "n0", "n1", { type: "backup", key, msg_id: at });
    script.message(at + 2, "n1", "n0", { type: "backup_ok", in_reply_to: at });
    const id = script.message(at + 4, "n1", "n0", { type: "cas", key, msg_id: at });
    script.message(at + 6, "n0", "n1", { type: "cas_ok", in_reply_to: at });
    return id;
  });
  const run = runOfEvents(script.events);
  for (const id of ids) {
    const message = run.messages.get(id);
    expect(message && Journal.of(run).requestOf(message)).toBeUndefined();
  }
});
