import { join, relative } from "node:path";
import { runInNewContext } from "node:vm";
import { createProject, type ProjectFiles } from "@gossip-glomers/test-utils/create-project";
import MagicString, { Bundle } from "magic-string";
import { expect, it } from "vitest";
import { followBuildMap } from "./source-map.ts";

const SOURCE = "const a = 1;\n\n  const longer = a + 1;\nlonger;";

/** Bundles files into one line, as a minifier does. A line break in a template literal stays. */
function minify(sources: Readonly<Record<string, string>>, includeContent: boolean) {
  const bundle = new Bundle({ separator: "" });
  for (const [filename, text] of Object.entries(sources)) {
    const content = new MagicString(text);
    for (const { 0: match, index } of text.matchAll(/`[^`]*`|\s*\n\s*|longer/g)) {
      if (match === "longer") content.update(index, index + match.length, "b", { storeName: true });
      else if (!match.startsWith("`")) content.update(index, index + match.length, " ");
    }
    bundle.addSource({ filename, content });
  }
  return { code: bundle.toString(), map: bundle.generateMap({ hires: true, includeContent }) };
}

function follow(sources: Readonly<Record<string, string>>, files: ProjectFiles, includeContent = true) {
  const { code, map } = minify(sources, includeContent);
  const folder = createProject({ "dist/bin.js.map": map.toString(), ...files });
  const mapped = followBuildMap(`${code}\n//# sourceMappingURL=bin.js.map`, join(folder, "dist/bin.js"));
  function find(text: string) {
    const origin = mapped.origins?.[mapped.code.split("\n").findIndex((line) => line.includes(text))];
    return origin && { ...origin, file: relative(folder, origin.file) };
  }
  return { ...mapped, find };
}

it("each line of a minified bundle gets its source, its indentation and its names", () => {
  const { find, code } = follow({ "../node_modules/a/a.js": "library: 0;", "../src/a.ts": SOURCE }, {});
  expect(find("library")).toMatchObject({ file: "node_modules/a/a.js", isDependency: true });
  expect(find("const b")).toEqual({ file: "src/a.ts", line: 3, isDependency: false, names: { b: "longer" } });
  expect(code).toContain("\n  const b");
});

it("a map's own copy of a source counts for more than an edited file", () => {
  const { texts } = follow({ "../src/a.ts": SOURCE }, { "src/a.ts": `\n${SOURCE}` });
  expect([...(texts?.values() ?? [])]).toEqual([SOURCE]);
});

it.each<[state: string, files: ProjectFiles, isFollowed: boolean]>([
  ["is unchanged", { "src/a.ts": SOURCE }, true],
  ["has moved its lines", { "src/a.ts": `\n${SOURCE}` }, false],
  ["is gone", {}, false],
  ["has a broken map", { "src/a.ts": SOURCE, "dist/bin.js.map": "{" }, false],
])("a map without copies is followed if the source %s, with %j: %s", (_, files, isFollowed) => {
  expect(follow({ "../src/a.ts": SOURCE }, files, false).origins !== undefined).toBe(isFollowed);
});

it("a map may be inline, and have the URLs of webpack", () => {
  const { code, map } = minify({ "webpack://app/./src/a.ts": SOURCE }, true);
  const folder = createProject({ "package.json": {} });
  const { texts } = followBuildMap(`${code}\n//# sourceMappingURL=${map.toUrl()}`, join(folder, "dist/a.js"));
  expect([...(texts?.keys() ?? [])]).toEqual([join(folder, "src/a.ts")]);
});

it.each([
  "(() => { return\n1; })();",
  "let a = 1; a\n++; a;",
  "(async\nfunction () {}).constructor.name;",
  "((a)\n=> a)(1);",
  "[...(function* () { yield\n1; })()].join();",
  "`a\n  ${1}\n  b\n  `;",
])("no line break changes the meaning of %j", (source) => {
  const { code, origins } = follow({ "../src/a.ts": source }, {});
  expect(origins).toBeDefined();
  expect(runInNewContext(code)).toBe(runInNewContext(minify({ "a.js": source }, false).code));
});
