import { converse } from "@gossip-glomers/fault-scenarios/converse";
import { expect, test } from "vitest";

const BIN = new URL("../dist/bin.js", import.meta.url);

test.each(["1.5e300", "1e21", "9007199254740992"])("%s comes back unchanged", (literal) => {
  const replies = converse(BIN, [`"type":"echo","echo":${literal}`]);
  expect(replies.at(-1)).toMatchObject({ echo: Number(literal) });
});

test.each(["9007199254740993", "1000000000000000000000001"])("%s is refused, and not rounded", (literal) => {
  expect(converse(BIN, [`"type":"echo","echo":${literal}`])).toMatchObject([{ code: 12 }]);
});
