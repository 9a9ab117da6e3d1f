import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setup } from "@gossip-glomers/config/global-setup";
import { copyFolder, listFolder } from "@gossip-glomers/config/stray-files";
import { afterEach, expect, test, vi } from "vitest";
import { createProject } from "./create-project.ts";

afterEach(() => void vi.unstubAllEnvs());

test.each([".DS_Store", "._a.ts", ".a.ts.swp", ".a.ts.swo", ".#a.ts", "#a.ts#", "a.ts~"])(
  "the stray file %s is neither listed nor copied",
  (name) => {
    const folder = createProject({ ".gitignore": "", "src/a.ts": "", [name]: "", [`src/${name}`]: "" });
    const copy = createProject({});
    copyFolder(folder, copy);
    const expected = [".gitignore", "src", "src/a.ts"];
    expect(listFolder(folder, { recursive: true }).sort()).toEqual(expected);
    expect(readdirSync(copy, { recursive: true }).sort()).toEqual(expected);
  },
);

test.each([
  ["notes.txt", true],
  ["package.json", false],
])("with %s above TMPDIR, the tests keep that folder: %s", (name, isKept) => {
  const temporary = join(createProject({ [name]: "", "tmp/file": "" }), "tmp/");
  vi.stubEnv("TMPDIR", temporary);
  setup();
  expect(process.env.TMPDIR === temporary).toBe(isKept);
});
