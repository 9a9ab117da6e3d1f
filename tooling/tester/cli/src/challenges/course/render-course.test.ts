import { join } from "node:path";
import { COURSE_ENDING } from "@gossip-glomers/challenges";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { createRecordedOutput } from "../../terminal/recorded-output.fixture.ts";
import { getPart } from "../results.fixture.ts";
import { COURSE } from "./course-order.ts";
import { renderEnding, renderMaelstromSteps, renderSummary } from "./render-course.ts";

const output = createRecordedOutput({ interactive: true });

it("a write-up is a file on this machine only if glomers runs from a clone", () => {
  const part = getPart("3b");
  const writeUp = join("packages", part.challenge, "README.md");
  const clone = createProject({ [COURSE_ENDING.guide]: "" });
  const locate = (installDirectory: string) => renderSummary(part, { installDirectory, output }).at(-1);
  for (const build of ["tooling/glomers/dist", "tooling/tester/cli/dist"]) {
    expect(locate(join(clone, build))).toBe(`Our solution, explained: ${join(clone, writeUp)}`);
  }
  expect(locate(join(createProject({}), "node_modules/glomers/dist"))).toBe(
    `Our solution, explained: ${writeUp}, in the glomers repository`,
  );
});

it("the ending names the parts that were skipped, and does not call the course complete", () => {
  const solved = COURSE.filter(({ id }) => id !== "3d" && id !== "3e");
  const text = renderEnding(solved, { installDirectory: createProject({}), output }).join("\n");
  expect(text).toMatch(/still to solve: 3d, 3e\..*Raft/s);
  expect(text).not.toContain("complete");
});

it("only a node on our library's template is shown the way to Maelstrom, from the working directory", () => {
  const directory = createProject({
    "txn/vendor/protocol/dist/index.js": "",
    "txn/server.ts": "",
    "py/node.py": "",
  });
  const render = (program: string) =>
    renderMaelstromSteps(getPart("6c"), join(directory, program), { directory, output }).join("\n");
  expect(render("txn/server.ts")).toContain("cd txn && npm install && npm run build");
  expect(render("txn/server.ts")).toContain("maelstrom test -w txn-rw-register --bin dist/bin.js ");
  expect(render("py/node.py")).toBe("");
});
