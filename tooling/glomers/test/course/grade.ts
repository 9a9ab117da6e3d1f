/** Grades a node's source as the terminal and the playground do. */
import { glomers, installLibraries } from "@gossip-glomers/cli/testing/glomers";
import { exitCode } from "@gossip-glomers/cli/testing/internals";
import { type BrokenNode, getStep, gradeStep, runWorkspace } from "@gossip-glomers/playground/testing";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect } from "vitest";

/** Returns null if the node passes. */
export async function gradeInPlayground(step: string, code: string) {
  const grade = await gradeStep(getStep(step), ({ planned, options, seed }) =>
    runWorkspace({ step, options, seed, code }, { isGrading: true, planned }),
  );
  if (grade === null) throw new Error("the grading was cancelled");
  const { failure } = grade;
  return failure && { headline: failure.headline, condition: failure.condition?.id };
}

function runChallenge(step: string, code: string) {
  const folder = createProject({ "server.ts": code, "package.json": '{ "type": "module" }' });
  installLibraries(folder);
  return glomers(folder, "challenges", step, "--module", "server.ts", "--virtual", "--seed", "1");
}

export async function expectPassInTerminal(step: string, code: string): Promise<void> {
  const result = await runChallenge(step, code);
  expect(result.code, result.out + result.err).toBe(exitCode.valid);
}

export async function expectConditionInTerminal({ step, code, conditionText }: BrokenNode): Promise<void> {
  const result = await runChallenge(step, code);
  expect(result.code, result.out + result.err).toBe(exitCode.invalid);
  expect(result.out.replace(/\s+/g, " ")).toContain(conditionText.replaceAll("’", "'"));
}
