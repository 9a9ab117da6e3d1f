import { expect, test } from "vitest";
import { render } from "../wording/render.ts";
import { describeRequest } from "./describe-operation.ts";

test.each([
  ["add", "adds 1"],
  ["commit-offsets", "commits-offsets 1"],
  ["cas", "sends cas 1"],
  ["echo", "sends echo 1"],
  ["push", "sends push 1"],
  ["query", "sends query 1"],
])("the operation %s is written in the third person as %s", (f, text) => {
  expect(render(describeRequest({ f, value: 1 }, true))).toBe(text);
});
