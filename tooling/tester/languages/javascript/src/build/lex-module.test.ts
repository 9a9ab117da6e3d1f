import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { isStaticImport, lexModule } from "./lex-module.ts";

test.each([
  'import "a";',
  'export * from "a";',
  "export default 1;",
  "import.meta.url;",
  "export {};",
  "export /** a * b */ {};",
  "export // nothing\r\n{};",
  "export /* types */ { /* none */ };",
])("%s is an ES module", (code) => {
  expect(lexModule(code, "a.js").hasEsSyntax).toBe(true);
});

test.each(['import("a");', 'const text = "export {}";', "// export {}", "module.exports = {};"])(
  "%s may be CommonJS",
  (code) => {
    expect(lexModule(code, "a.js").hasEsSyntax).toBe(false);
  },
);

test("re-exports count as static imports", () => {
  const code = 'export * from "a"; export * as b from "b"; export { c } from "c"; import("d");';
  const { imports } = lexModule(code, "a.js");
  expect(imports.filter(isStaticImport).map(({ n }) => n)).toEqual(["a", "b", "c"]);
});

test.runIf(process.arch === "x64")("the lexer works on a CPU without SSE4.1", () => {
  const url = new URL("./lex-module.ts", import.meta.url);
  const script = `import(${JSON.stringify(url)}).then(({ lexModule }) => lexModule("export {};", "a.js"));`;
  expect(() => execFileSync(process.execPath, ["--no-enable-sse4-1", "--eval", script])).not.toThrow();
});
