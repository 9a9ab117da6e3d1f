import { expect, test } from "vitest";
import { LogState } from "./log-state.ts";

test("the compacted commands rebuild the state, whatever it was before the reset", () => {
  const original = new LogState();
  for (let msg = 0; msg < 2_500; msg += 1) original.apply(["send", "long", [msg]]);
  for (const offset of [1, 2, 3]) original.apply(["commit", [["long", offset]]]);
  const copy = new LogState();
  copy.apply(["send", "long", "stale"]);
  copy.apply(["commit", [["other", 1]]]);

  copy.reset();
  const commands = original.compact();
  for (const command of commands) copy.apply(command);
  expect(commands).toHaveLength(4);
  expect(copy.readPage("long", 0, 9_999)).toEqual(original.readPage("long", 0, 9_999));
  expect(copy.getCommittedOffset("long")).toBe(3);
  expect(copy.getCommittedOffset("other")).toBeUndefined();
});
