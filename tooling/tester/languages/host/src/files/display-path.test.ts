import { expect, test } from "vitest";
import { displayPath } from "./display-path.ts";

test.each([
  ["/project/store/1", "store/1"],
  ["/project/..store/1", "..store/1"],
  ["/project", "/project"],
  ["/elsewhere/1", "/elsewhere/1"],
  ["/", "/"],
])("in /project, %s is displayed as %s", (path, displayed) => {
  expect(displayPath(path, "/project")).toBe(displayed);
});
