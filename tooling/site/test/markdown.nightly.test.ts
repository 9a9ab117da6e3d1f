import { createMarkdownRenderer } from "vitepress";
import { expect, test } from "vitest";
import { markdown } from "../.vitepress/markdown.ts";

const md = await createMarkdownRenderer(import.meta.dirname, markdown);

test.each([
  { name: "Vue's braces stay text", page: "{{ a }} `{{ b }}`", html: /^(?!.*\{\{).* a }}.* b }}/ },
  { name: "a type's argument stays text", page: "Promise<T><br>", html: /Promise&lt;T><br>/ },
  { name: "braces at the end of a line stay text", page: "put {value}", html: /put \{value}/ },
  { name: "a heading has GitHub's anchor", page: "## 5a: `--acks 1`", html: /id="5a---acks-1"/ },
  { name: "a folder leads to its README", page: "[a](../packages/echo)", html: /echo\/README\.html"/ },
  {
    name: "a source file without an address is named in a tooltip",
    page: "[`a`](repository:/src/a.ts) [b](#b)",
    html: /<abbr title="src\/a\.ts in the repository"><code>a<\/code><\/abbr> <a href="#b">b<\/a>/,
  },
])("$name", async ({ page, html }) => {
  expect(await md.renderAsync(page, { relativePath: "docs/README.md" })).toMatch(html);
});
