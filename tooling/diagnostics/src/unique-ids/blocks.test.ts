/** Ids that nodes take from a service without care, and whether what is told of them is so. */

import { runOfEvents } from "@gossip-glomers/checkers";
import { randomFrom, Script } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { checkUniqueIds } from "../../test/checkers-with-findings.ts";
import { verifyClaims } from "../../test/proofs/proofs.ts";
import { readRawTrace } from "../../test/proofs/raw-trace.ts";

/** Each node reads the next id and stores the one after it, by a write or by a cas of which it ignores the refusal. */
function careless(how: "write" | "cas", seed: number) {
  const chance = randomFrom(seed);
  const script = new Script();
  const seen = new Map<string, number>();
  let stored = 0;
  for (let at = 10; at < 800; at += 10) {
    const node = `n${Math.floor(chance() * 3)}`;
    const read = seen.get(node);
    if (read === undefined) {
      script.message(at, node, "lin-kv", { type: "read", key: "next", msg_id: at });
      script.message(at + 2, "lin-kv", node, { type: "read_ok", value: stored, in_reply_to: at });
      seen.set(node, stored);
      continue;
    }
    const isDone = how === "write" || stored === read;
    const change = how === "write" ? { type: how, value: read + 1 } : { type: how, from: read, to: read + 1 };
    script.message(at, node, "lin-kv", { ...change, key: "next", msg_id: at });
    script.message(
      at + 1,
      "lin-kv",
      node,
      isDone ? { type: `${how}_ok`, in_reply_to: at } : { type: "error", code: 22, in_reply_to: at },
    );
    if (isDone) stored = read + 1;
    script.operation(at + 3, Number(node.slice(1)), node, "generate", null, {
      at: at + 5,
      type: "ok",
      value: read,
    });
    seen.delete(node);
  }
  return runOfEvents(script.events);
}

test.each([
  ["write", "overwrote-newer-value"],
  ["cas", "refused-and-used"],
] as const)("an id that was taken twice by a %s is told by what really happened", (how, kind) => {
  const kinds = Array.from({ length: 40 }, (_, seed) => {
    const run = careless(how, seed);
    const claims = checkUniqueIds(run, { maelstromCompat: false }).findings[0]?.claims?.() ?? [];
    expect(
      verifyClaims(
        claims,
        readRawTrace(run.events, () => []),
      ),
    ).toEqual([]);
    return claims[1]?.kind;
  });
  expect(kinds.filter((one) => one === kind).length).toBeGreaterThan(20);
});
