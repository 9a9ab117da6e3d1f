import { createHash } from "node:crypto";
import { appendFileSync, cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, createTemplate, ECHO, glomers, WRONG_ECHO, writeFiles } from "../utils/built-cli.ts";
import { canTest } from "../utils/languages.ts";

it("a copy that passes does not replace a template's broken node", () => {
  const folder = createTemplate("--lang js -w broadcast --empty");
  cpSync(join(createTemplate("--lang js -w broadcast"), "node.mjs"), join(folder, "node-3a.mjs"));
  expect(glomers(folder, "challenges 3a").code).toBe(1);
});

it.for([
  ["js", "node.mjs", 'consol.error("started");'],
  ["python", "node.py", "def unfinished("],
] as const)("a typo in the template for %s is a failure at its line", ([language, file, typo], { skip }) => {
  skip(language === "python" && !canTest("python3"));
  const folder = createTemplate(`--lang ${language} -w echo`);
  const line = readFileSync(join(folder, file), "utf8").split("\n").length;
  appendFileSync(join(folder, file), `${typo}\n`);
  expect(glomers(folder, "challenges 1")).toMatchObject({
    code: 1,
    out: expect.stringContaining(`${file}:${line}`),
  });
});

it("a node that git ignores is tested", () => {
  const folder = createFolder({ ".gitignore": "private/", "private/echo.mjs": WRONG_ECHO });
  expect(glomers(folder, "challenges 1").code).toBe(1);
});

it.each(["private", "old"])("code in %s/ keeps our solutions from running", (name) => {
  const folder = createFolder({ ".gitignore": "private/", [`${name}/node.zig`]: "" });
  expect(glomers(folder, "challenges 1")).toMatchObject({
    code: 254,
    err: expect.stringContaining("--build"),
  });
});

it("a remembered program is tested", () => {
  const folder = createFolder({ "echo.mjs": ECHO, "mine.mjs": WRONG_ECHO });
  const name = createHash("sha256").update(folder).digest("hex");
  const programs = [{ row: "1", workload: "echo", subject: { kind: "module", file: "mine.mjs", args: [] } }];
  writeFiles(folder, { [`.state/glomers/programs/${name}.json`]: JSON.stringify({ folder, programs }) });
  expect(glomers(folder, "challenges 1").code).toBe(1);
});
