// Holds since release 97e378c32.

import { converse } from "@gossip-glomers/scenarios/converse";
import { expect, test } from "vitest";

const BIN = new URL("../../dist/bin.js", import.meta.url);

test.each(["1.5e300", "1e21", "9007199254740992"])("%s comes back unchanged", (literal) => {
  const replies = converse(BIN, [
    `"type":"txn","txn":[["w",1,${literal}]]`,
    '"type":"txn","txn":[["r",1,null]]',
  ]);
  expect(replies.at(-1)).toMatchObject({ txn: [["r", 1, Number(literal)]] });
});
