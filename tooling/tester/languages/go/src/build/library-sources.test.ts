import { expect, test } from "vitest";
import { applyPatch } from "./library-sources.ts";

const SOURCE = "func first() {\n}\n\nfunc second() {\n\tencode = func() {\n\t}\n}\n";

test("a closure is patched only inside the function that is named", () => {
  const patch = { file: "any.go", closure: "encode = func(", statement: "hook()" };
  expect(applyPatch(SOURCE, { ...patch, declaration: "func second(" })).toContain(
    "encode = func() { hook()\n",
  );
  expect(applyPatch(SOURCE, { ...patch, declaration: "func first(" })).toBeNull();
  expect(applyPatch(SOURCE, { ...patch, declaration: "func third(" })).toBeNull();
});
