import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { createServer, options } from "./index.ts";

test.each(options.part.choices)("%s: an integer that has been rounded is refused", async (part) => {
  const { node, sent } = await probe(createServer({ part }));
  const json = '{"msg_id":1,"type":"echo","echo":9007199254740993}';
  node.receiveWithJson({ src: "c1", dest: node.id, body: JSON.parse(json) }, 0, () => json);
  expect(sent.at(-1)?.body).toMatchObject({ type: "error", code: 12 });
});
