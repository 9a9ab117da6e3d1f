import type { SendEvent } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { floodOf } from "./flood.ts";

const floodTo = (dest: string, keyOf: (id: number) => number) =>
  floodOf(
    Array.from({ length: 10 }, (_, id): SendEvent => {
      return { kind: "send", at: 0, id, src: `n${id % 2}`, dest, body: { type: "read", key: keyOf(id) } };
    }),
  );

test("requests to a store are not taken for gossip", () => {
  expect(floodTo("n2", () => 7).because).toContain("Does each node pass on");
  expect(floodTo("seq-kv", () => 7).because).toContain("ask the store again and again");
});

test("where no message repeats, none is named", () => {
  expect(floodTo("n2", (id) => id)).toMatchObject({ because: "", message: 0 });
});
