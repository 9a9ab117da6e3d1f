/** A private copy of this repository pays for each minute on GitHub's runners, and ten times as much on macOS. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { root } from "@gossip-glomers/site/documents";
import { expect, test } from "vitest";
import { parse } from "yaml";

interface Job {
  readonly if?: string;
  readonly needs?: string | readonly string[];
  readonly "runs-on"?: string;
  readonly strategy?: { readonly matrix: { readonly os?: string | readonly string[] } };
}

/** Lists the jobs of all workflows that the event triggers. */
function listJobs(event: string): readonly (Job & { readonly id: string })[] {
  const folder = join(root, ".github/workflows");
  return listFolder(folder).flatMap((file) => {
    const { on, jobs } = parse(readFileSync(join(folder, file), "utf8"));
    if (!(event in on)) return [];
    return Object.entries<Job>(jobs).map(([name, job]) => ({ ...job, id: `${file} ${name}` }));
  });
}

/** GitHub skips a job whose `needs` were skipped, unless its condition overrides that. */
function startsIndependently(job: Job): boolean {
  return job.needs === undefined || /always\(\)|!cancelled\(\)/.test(job.if ?? "");
}

function usesMacosWhenPrivate(job: Job): boolean {
  const runners = String(job.strategy?.matrix.os ?? job["runs-on"]);
  const privateRunners = /\(github\.event\.repository\.private && (.*?) \|\|/.exec(runners)?.[1];
  return (privateRunners ?? runners).includes("macos");
}

test.each(listJobs("schedule").filter(startsIndependently))(
  "$id runs on a schedule only with SCHEDULES",
  (job) => {
    expect(job.if).toContain("github.event_name != 'schedule' || vars.SCHEDULES == 'true'");
  },
);

test("a push to a private repository starts one macOS job", () => {
  const jobs = [...listJobs("push"), ...listJobs("workflow_call")];
  expect(jobs.filter(usesMacosWhenPrivate).map(({ id }) => id)).toEqual(["ci.yml fresh-install"]);
});
