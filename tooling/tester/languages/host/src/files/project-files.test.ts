import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { listProjectFiles } from "./project-files.ts";

it("the nearest .gitignore decides which files belong to a project", () => {
  const root = createProject({
    ".gitignore": "/out\n*.gen.py\n",
    "a.gen.py": "",
    "out/a.py": "",
    "app/.gitignore": "!kept.gen.py\n",
    "app/kept.gen.py": "",
    "app/out/b.py": "",
  });
  expect(listProjectFiles(root)).toEqual(["app/kept.gen.py", "app/out/b.py"]);
});

it("a folder inherits its repository's .gitignore, unless that ignores the folder itself", () => {
  const root = createProject({
    ".git/HEAD": "",
    ".gitignore": "*.tmp\nscratch\n",
    "app/a.tmp": "",
    "app/a.py": "",
    "scratch/a.py": "",
  });
  expect(listProjectFiles(join(root, "app"))).toEqual(["a.py"]);
  expect(listProjectFiles(join(root, "scratch"))).toEqual(["a.py"]);
});

it("stored runs and the folders of tools are left out without a .gitignore", () => {
  const root = createProject({
    "store/echo/20230101T120000.000-0500/results.edn": "",
    "target/CACHEDIR.TAG": "",
    "env/pyvenv.cfg": "",
    "node_modules/a/index.js": "",
  });
  expect(listProjectFiles(root)).toEqual([]);
});
