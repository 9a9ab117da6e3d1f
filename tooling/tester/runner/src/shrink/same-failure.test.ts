import type { RunOutcome } from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { nameFailure } from "../run/cause.ts";
import { showsSameFailure } from "./same-failure.ts";

function crashAt(signature: string, reason: string): RunOutcome {
  return { kind: "crashed", events: [], results: {}, reason, signature };
}

test("crashes are one failure if they are on the same line, on whichever node", () => {
  const original = crashAt("node.mjs:4", "n0 exited");
  const elsewhere = crashAt("node.mjs:9", "n0 exited");
  expect(showsSameFailure(original, crashAt("node.mjs:4", "n1 exited"))).toBe(true);
  expect(showsSameFailure(original, elsewhere)).toBe(false);
  expect(nameFailure("crash", elsewhere)).not.toBe(nameFailure("crash", original));
});
