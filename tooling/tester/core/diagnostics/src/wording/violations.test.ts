import { expect, test } from "vitest";
import { phrase } from "./phrase.ts";
import { render } from "./render.ts";
import { rewordViolation } from "./violations.ts";

test.each([
  ["invalid echo_ok: /echo must be present", "invalid echo_ok: `echo` is missing"],
  ['… /value must be integer, not "3"', '… `value` must be an integer, not "3"'],
  ["/msgs/a~1b/0 must be array or null", "`msgs.a/b[0]` must be an array or null"],
  ["/key must be string or integer", "`key` must be a string or an integer"],
  ['malformed, because /type must be "topology_ok"', 'malformed, because `type` must be "topology_ok"'],
  [
    '/x must not be present: the schema has no field "x" (its value is 1)',
    "`x` is not allowed (its value is 1)",
  ],
  ["/x must not be present: the schema…", "`x` is not allowed"],
  ["the message must be object", "the message must be an object"],
])("rewords %s", (text, expected) => {
  expect(rewordViolation(text)).toBe(expected);
});

test.each(["open: /var/log must be writable", "key a/b must be present"])("leaves %s unchanged", (text) => {
  expect(rewordViolation(text)).toBe(text);
});

test("every sentence about an error reply describes its violation in plain words", () => {
  const text = "add: /delta must be present";
  const sentences = [
    phrase("step-rejects", { node: "n0", reason: text }),
    phrase("error-reply", { code: "12", name: null, text, isAbridged: false }),
    phrase("outcome-error-text", { text }),
  ];
  for (const sentence of sentences) expect(render(sentence)).toContain("`delta` is missing");
});
