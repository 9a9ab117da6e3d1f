import type { SendEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { isFrameAt } from "./same-location.ts";
import { pickIfSameSourceLine } from "./timed-out-calls.ts";

test.each([
  ["rpc.js", "rpc.js", true],
  ["/home/me/node/rpc.js", "rpc.js", true],
  ["/home/me/lib/rpc.js", "../lib/rpc.js", true],
  ["main.js", "rpc.js", false],
  ["grpc.js", "rpc.js", false],
  ["a/rpc.js", "b/rpc.js", false],
])("a frame in %s matches the same line of %s: %s", (printed, recorded, isSame) => {
  expect(isFrameAt({ file: printed, line: 7 }, { file: recorded, line: 7 })).toBe(isSame);
  expect(isFrameAt({ file: printed, line: 7 }, { file: recorded, line: 8 })).toBe(false);
});

test("calls from two files do not come from one line", () => {
  function sendFrom(file: string): SendEvent {
    return { kind: "send", at: 0, id: 0, src: "n0", dest: "n1", body: {}, source: { file, line: 7 } };
  }
  expect(pickIfSameSourceLine([sendFrom("a.js"), sendFrom("a.js")])).toBeDefined();
  expect(pickIfSameSourceLine([sendFrom("a.js"), sendFrom("b.js")])).toBeUndefined();
});
