import { expect, it } from "vitest";
import { readStatement } from "./statement.ts";

function read(extension: string, text: string) {
  const file = `node.${extension}`;
  return readStatement({ sources: [{ file, text: `${text}\nnext()\n` }], executions: [] }, { file, line: 1 });
}

it.each([
  ["py", "found.append([\n  offset,  # (\n  logs[first],\n])", "found.append([offset, logs[first]])"],
  ["py", "if (a and\r\n    b // 2):\r\n  run()", "if (a and b // 2):"],
  ["py", "total = a + \\\n  b", "total = a + b"],
  ["py", "pair = (\n  a,\n)", "pair = (a,)"],
  ["py", "body = {\n  '}': 1,\n}", "body = { '}': 1 }"],
  [
    "go",
    'return n.Reply(msg, map[string]any{\n"a": `)`,\n})',
    'return n.Reply(msg, map[string]any{ "a": `)` })',
  ],
  ["go", "for _, x := range []int{\n1,\n} {\nrun()\n}", "for _, x := range []int{ 1 } {"],
  ["go", "} else if a &&\nb{\nrun()\n}", "} else if a && b{"],
  ["go", "go func(p string) {\nrun()\n}(peer)", "go func(p string) { … }(peer)"],
  ["ts", "const x = a\n  ? b\n  : c;", "const x = a ? b : c;"],
  ["ts", "const x =\n  a ??\n  b;", "const x = a ?? b;"],
  ["ts", "const {\n  a,\n} = text\n  .match(/[(']/);", "const { a } = text.match(/[(']/);"],
  ["ts", "setTimeout(() => {\n  run();\n}, 100);", "setTimeout(() => { … }, 100);"],
  ["ts", "return {\n  a: 1,\n};", "return { a: 1 };"],
  ["rs", "let b: B<'a> = Body {\n  c: '(',\n  ..old\n};", "let b: B<'a> = Body { c: '(', ..old };"],
  ["rs", 'send(json!({\n  "a": 1\n}))\n  .await?;', 'send(json!({ "a": 1 })).await?;'],
  ["rs", "if let Add {\n  delta,\n} = body {\n  run();\n}", "if let Add { delta } = body {"],
])("joins the lines of a statement in %s: %j", (extension, source, joined) => {
  expect(read(extension, source).text).toBe(joined);
});

it.each([
  ["py", "for key in keys:  # all\n  run()"],
  ["py", "call(unclosed"],
  ["go", "count++"],
  ["go", "run()\n*count = 1"],
  ["go", "case <-done:\n  run()"],
  ["go", "n.RPC(peer, func(m Message) error {\nrun()\n})"],
  ["ts", "if (a)\n  run();"],
  ["ts", 'case "a": {\n  run();\n}'],
  ["ts", "read: () => ({ a }),"],
  ["rs", "match body {\n  A => 1,\n}"],
  ["rs", "if count > MAX {\n  run();\n}"],
  ["rs", "spawn(move || {\n  run();\n});"],
])("includes neither a body nor the next statement in %s: %j", (extension, source) => {
  expect(read(extension, source)).toEqual({ text: source.split("\n")[0], laterLines: [] });
});

it("does not count the lines of an omitted body as shown", () => {
  expect(read("ts", "every(\n() => {\nrun();\n},\n100);").laterLines).toEqual([2, 4, 5]);
});

it("quotes a line of a file that embeds a huge string", () => {
  expect(read("js", `reply();\nconst data = "${"a".repeat(1e7)}";`).text).toBe("reply();");
});
