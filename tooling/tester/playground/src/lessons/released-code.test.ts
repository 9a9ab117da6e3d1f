/** Links from earlier releases contain JavaScript. Their runs must not change. */

import type { FinishedRun } from "@gossip-glomers/report/play";
import { expect, test } from "vitest";
import { matchNeverReceived } from "../../test/expected-failures.ts";
import { RELEASED_LINKS } from "../../test/released-links.ts";
import { assertFinished, runWorkspace } from "../../test/run-in-node.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import { describeFailure } from "./grading.ts";

async function runLink(link: string): Promise<FinishedRun> {
  const { workspace } = await loadWorkspace(link);
  expect(workspace.code).toContain("export function server(node) {");
  const response = await runWorkspace(workspace);
  assertFinished(response);
  return response;
}

test("the starter code of 3c fails at the line that sends", async () => {
  const response = await runLink(RELEASED_LINKS.starterOf3c);
  expect(describeFailure(response)).toMatch(matchNeverReceived("n0", "n3"));
  expect(response.blame?.line, response.data.findings[0]?.story.because).toBe(8);
});

test("the solution of 3c passes", async () => {
  expect(describeFailure(await runLink(RELEASED_LINKS.solutionOf3c))).toBeNull();
});

test("the starter code of 5c still does not beat 5b", async () => {
  const { limits } = await runLink(RELEASED_LINKS.starterOf5c);
  expect(limits[0]?.violation).toBe(
    "This node is not more efficient than 5b: 2.86 messages per operation, against 2.86 in our 5b, which ran the same code.",
  );
});
