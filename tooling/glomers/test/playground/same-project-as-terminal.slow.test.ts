/** The project that the playground lets a learner download is the one that `glomers new --library` creates. */

import { findTemplateLanguage, planProject } from "@gossip-glomers/cli/testing/internals";
import { unzipProject, writeProject } from "@gossip-glomers/playground/testing/download-project";
import { expect, test } from "vitest";

function listOwnFiles(project: ReadonlyMap<string, unknown>): readonly string[] {
  return [...project.keys()].filter((path) => !path.includes("/")).sort();
}

test("a project has the files of `glomers new --library`", () => {
  const { files } = planProject("library", "broadcast", "glomers-3c", {
    here: "npx glomers",
    inFolder: "npx glomers",
  });
  expect(listOwnFiles(unzipProject("3c"))).toEqual(listOwnFiles(files));
});

test("`glomers` recognizes a project as one of the library's template", () => {
  expect(findTemplateLanguage(writeProject(unzipProject("3c")))).toBe("library");
});
