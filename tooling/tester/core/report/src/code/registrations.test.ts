import { expect, test } from "vitest";
import { findRegistrations } from "./registrations.ts";

test.each([
  ["main.go", 'n.Handle("read", read)', true],
  ["node.py", "@node.on('read')", true],
  ["node.py", 'handlers["read"] = read', true],
  ["main.go", '// n.Handle("read", read)', false],
  ["main.go", 'kv.Call("read", key)', false],
  ["main.go", 'n.Handle("read_ok", read)', false],
])("in %s, %s registers the handler of read: %s", (file, line, isRegistration) => {
  const found = findRegistrations("read", [{ file, text: `\n${line}\n` }]);
  expect(found).toEqual(isRegistration ? [{ file, line: 2 }] : []);
});
