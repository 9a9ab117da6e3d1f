// Holds since release 0f13afb5a.

import { converse } from "@gossip-glomers/scenarios/converse";
import { expect, test } from "vitest";

const BIN = new URL("../../dist/bin.js", import.meta.url);

test("an integer that would come back rounded is refused", () => {
  expect(converse(BIN, ['"type":"send","key":"k","msg":9007199254740993'])).toMatchObject([{ code: 12 }]);
});
