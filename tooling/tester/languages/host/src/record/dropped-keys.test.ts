import { expect, test } from "vitest";
import { compareDecoding } from "./dropped-keys.ts";

test.each<[why: string, shape: object, input: unknown, dropped: readonly string[]]>([
  ["a field is not exported", { " values": null }, { type: "gossip", values: [1] }, ["values"]],
  ["a nested tag is missing", { items: { nextid: null } }, { items: [{ next_id: 1 }] }, ["next_id"]],
  ["only the case differs", { key: null, to: null }, { Key: 1 }, []],
  ["the struct got all that it wants", { key: null }, { key: 1, value: 2 }, []],
  ["the struct is only a header", { type: null, in_reply_to: null }, { type: "add", delta: 1 }, []],
])("names the dropped keys if %s", (_, shape, input, dropped) => {
  const { droppedKeys } = compareDecoding(JSON.stringify(shape), JSON.stringify(input));
  expect([...droppedKeys]).toEqual(dropped);
});
