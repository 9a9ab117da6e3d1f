import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { MODULE_HELPERS } from "../run/program.ts";
import { toCommonJs } from "./to-commonjs.ts";

/** Runs a module that imports `f`, and returns the receiver of each call. As in ArkType, `f` has no `call`. */
function listReceivers(body: string): unknown[] {
  const receivers: unknown[] = [];
  function f(this: unknown): void {
    receivers.push(this);
  }
  Object.setPrototypeOf(f, null);
  const code = toCommonJs({ code: `import { f } from "f";\n${body}`, imports: [], hasEsSyntax: true });
  runInNewContext(code, { exports: {}, [MODULE_HELPERS.exports]: {}, require: () => ({ f }) });
  return receivers;
}

test.each([
  "f(1)",
  "f?.(1)",
  "f`text`",
  "const a = 1\nf(a)",
  "const a = 1\n;(f)(a)",
  "const a = function () {}\nexport { a };\nf(a)",
  "switch (1) { case 1: String(1)\nf() }",
  "if (false)\nf()\nelse\nf()",
  "for (const a of [1])\nf(a)",
])("%j calls the imported function once, without a receiver", (body) => {
  expect(listReceivers(body)).toEqual([undefined]);
});
