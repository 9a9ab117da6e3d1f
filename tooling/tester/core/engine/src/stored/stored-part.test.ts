import { createMemoryFiles } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { readPartId, readStoredPart } from "./stored-part.ts";

test.each([
  { text: '{"challenge":"3e","run":"official","outcome":"passed"}', id: "3e", outcome: undefined },
  {
    text: '{"challenge":"3d","run":"official","outcome":"failed","shortfalls":[],"finding":null}',
    id: "3d",
    outcome: "failed",
  },
  { text: '{"challenge":3}', id: null, outcome: undefined },
  { text: "{", id: null, outcome: undefined },
])("reads the part of $text, and a failure only if there was one", ({ text, id, outcome }) => {
  const files = createMemoryFiles(new Map([["run/row.json", new TextEncoder().encode(text)]]));
  expect(readPartId("run", files)).toBe(id);
  expect(readStoredPart("run", files)?.outcome).toBe(outcome);
});
