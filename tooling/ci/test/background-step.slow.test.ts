/** A background step of `.ci/run` must neither hide a failure nor outlive the script. */
import { spawnSync } from "node:child_process";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";

function runSteps(...lines: readonly string[]): { status: number | null; stdout: string } {
  const script = ["set -euo pipefail", "source .ci/steps.sh", ...lines].join("\n");
  return spawnSync("bash", ["-c", script], { cwd: root, encoding: "utf8" });
}

test.each([0, 3])("a command in the background gives the script its output and its exit code %i", (code) => {
  const { status, stdout } = runSteps(
    `start_in_background sh -c 'echo "its error" >&2; exit ${code}'`,
    "wait_for_background",
  );
  expect(stdout).toContain("its error");
  expect(status).toBe(code);
});

test("a step that fails stops the command in the background, with its children", async () => {
  const { status, stdout } = runSteps(
    "start_in_background sh -c 'sleep 600 & echo $!; wait'",
    'until [[ -s $background_log ]]; do sleep 0.01; done; cat "$background_log"',
    "step lint; exit 4",
  );
  expect(status).toBe(4);
  expect(stdout).toContain("lint (FAILED)");
  const childPid = String(Number.parseInt(stdout, 10));
  const readState = (): string =>
    spawnSync("ps", ["-o", "stat=", "-p", childPid], { encoding: "utf8" }).stdout;
  // A container's first process may never collect an orphan, which then stays a zombie.
  await expect.poll(readState).toMatch(/^\s*(Z|$)/);
});
