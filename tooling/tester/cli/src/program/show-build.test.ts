import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { glomers } from "../../test/utils/glomers.ts";

test("a build is announced, and its failure has the exit code, the command and the output", async () => {
  const build = "echo oops >&2; exit 2";
  const { err } = await glomers(createProject({}), "test", "--bin", "node", "--build", build);
  expect(err).toBe(`Building your program…\nThe build failed with exit code 2: ${build}\noops\n`);
});
