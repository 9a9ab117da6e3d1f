/** The CI workflow must run the same checks as `.ci/run`, so that a local pass predicts a pass on GitHub. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";

const root = resolve(import.meta.dirname, "../../..");
const localScript = readFileSync(join(root, ".ci/run"), "utf8");
const workflowScripts = collectRunScripts(readWorkflow("ci.yml")).join("\n");

function readWorkflow(name: string): unknown {
  return parse(readFileSync(join(root, ".github/workflows", name), "utf8"));
}

/** Collects the `run` scripts of all steps of a parsed workflow. */
function collectRunScripts(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    name === "run" && typeof item === "string" ? [item] : collectRunScripts(item),
  );
}

test.each(["lint:all", "check:all", "test", "test:all"])(
  "both the workflow CI and .ci/run run %s",
  (script) => {
    expect(workflowScripts).toMatch(new RegExp(`^pnpm ${script}$`, "m"));
    expect(localScript).toMatch(new RegExp(`\\.ci/pnpm ${script}$`, "m"));
  },
);

test("the workflow Nightly runs .ci/nightly on a schedule, and no release is published without it", () => {
  const nightly = readWorkflow("nightly.yml");
  expect(nightly).toHaveProperty("on.schedule");
  expect(collectRunScripts(nightly)).toContain("bash .ci/nightly");
  expect(readWorkflow("release.yml")).toMatchObject({
    jobs: {
      nightly: { uses: "./.github/workflows/nightly.yml" },
      publish: { needs: expect.arrayContaining(["nightly"]) },
    },
  });
});

interface Step {
  readonly uses?: string;
  readonly with?: { readonly "fetch-depth"?: number };
}

const jobsWithTests = ["ci.yml", "newest.yml", "nightly.yml", "release.yml"]
  .flatMap((file) => {
    const { jobs } = parse(readFileSync(join(root, ".github/workflows", file), "utf8"));
    return Object.entries<{ steps?: Step[] }>(jobs).map(([name, job]) => ({ name: `${file} ${name}`, job }));
  })
  .filter(({ job }) =>
    /\.ci\/(run|nightly)\b|test:all|[ :]changeset/.test(collectRunScripts(job).join("\n")),
  );

test.each(jobsWithTests)(
  "$name has the whole history, as the clones in which we try its scripts",
  ({ job }) => {
    const checkout = job.steps?.find(({ uses }) => uses?.startsWith("actions/checkout@"));
    expect(checkout?.with?.["fetch-depth"]).toBe(0);
  },
);
