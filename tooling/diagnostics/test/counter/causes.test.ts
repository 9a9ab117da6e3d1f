/** Why small runs of counters end with a wrong sum. */

import { runOfEvents } from "@gossip-glomers/checkers";
import { Script } from "@gossip-glomers/checkers/testing";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../checkers-with-findings.ts";
import { formatStory } from "../format-story.ts";

/** Adds and reads take two milliseconds; the last read of each node counts. */
class Counter extends Script {
  #clients = 0;

  add(at: number, node: string, delta: number): void {
    const reply = { type: "add_ok" };
    this.operation(at, this.#clients++, node, "add", delta, { at: at + 2, type: "ok", reply });
  }

  read(at: number, node: string, value: number): void {
    const reply = { type: "read_ok", value };
    this.operation(at, this.#clients++, node, "read", null, { at: at + 2, type: "ok", value, reply });
  }

  told(lastReads: number): string {
    const events = this.events.map((event) =>
      event.kind === "op" && event.op.f === "read" && event.at >= lastReads * 1e6
        ? { ...event, op: { ...event.op, final: true as const } }
        : event,
    );
    return checkCounter(runOfEvents(events)).findings.map(formatStory).join("\n");
  }
}

describe("a story of a counter", () => {
  test("tells which request to a service was overtaken, not what became of others meanwhile", () => {
    const counter = new Counter();
    const sums = [2, 5, 9];
    const write = (value: number) => ({ type: "write", key: "n0", value, msg_id: value });
    const [first = 0, second = 0, third = 0] = sums.map((value, place) => {
      counter.add(10 * place, "n0", value - (sums[place - 1] ?? 0));
      return counter.lost(10 * place + 5, "n0", "lin-kv", write(value));
    });
    for (const [place, id] of [third, first, second].entries()) {
      const value = sums.at(place - 1);
      counter.events.push({ kind: "recv", at: (50 + 2 * place) * 1e6, id });
      counter.message(51 + 2 * place, "lin-kv", "n0", { type: "write_ok", in_reply_to: value ?? 0 });
    }
    counter.message(60, "n0", "lin-kv", { type: "read", key: "n0", msg_id: 1 });
    counter.message(62, "lin-kv", "n0", { type: "read_ok", value: 5, in_reply_to: 1 });
    counter.read(70, "n0", 5);
    expect(counter.told(70)).toContain(
      "n0 asked lin-kv to store 5, and then 9. The older request was carried out last.",
    );
  });

  test("tells whose adds a node has, and who tells it of them", () => {
    const counter = new Counter();
    const nodes = ["n0", "n1", "n2", "n3"];
    const sums = new Map<string, number>();
    const sumOf = (node: string) => sums.get(node) ?? 0;
    for (let round = 0; round < 9; round++) {
      const at = 100 * round;
      for (const [place, node] of nodes.entries()) {
        const delta = 3 ** place * (round + 1);
        counter.add(at + 2 * place, node, delta);
        sums.set(node, sumOf(node) + delta);
      }
      // Each node tells only the next one, and only of its own adds.
      for (const [place, node] of nodes.entries())
        counter.message(at + 20 + place, node, nodes[(place + 1) % 4] ?? "", {
          type: "sum",
          own: sumOf(node),
        });
      counter.read(at + 40, "n3", sumOf("n2") + sumOf("n3"));
    }
    expect(counter.told(840)).toContain(
      "n3 answered 1620, but the adds sum to 1800.\n" +
        "1620 is just the sum of the adds at n2 and n3. Do nodes pass on, and count,",
    );
  });
});
