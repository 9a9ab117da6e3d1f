import type { Finding } from "@gossip-glomers/diagnostics";
import type { Verification } from "@gossip-glomers/diagnostics/testing/proofs";
import { listFaultNames, withoutFaults } from "@gossip-glomers/runner/run/fault-options";
import { type CompletedRun, runForVerdict } from "@gossip-glomers/runner/run/run-test";
import { vary } from "@gossip-glomers/runner/run/test";
import { listBaselineSends, listNemesisTurns } from "@gossip-glomers/simulator";

/** Repeats the run without faults, to verify claims such as "the same run passes without faults". */
export async function verifyExperiments(
  run: CompletedRun,
  findings: readonly Finding[],
): Promise<Verification> {
  const selectSaying = (id: string) =>
    findings.filter(({ phrases }) =>
      [...phrases.summary, ...phrases.details].some((phrase) => phrase.id === id),
    );
  const recurring = selectSaying("fails-without-faults");
  const racing = selectSaying("races-without-faults");
  const vanishing = [
    ...racing,
    ...selectSaying("passes-without-faults"),
    ...selectSaying("fails-otherwise-without-faults"),
  ];
  if (recurring.length + vanishing.length === 0) return { proofCount: 0, problems: [] };
  const { events } = run.outcome;
  const baseline = { sends: listBaselineSends(events), nemesisTurns: listNemesisTurns(events) };
  const options = withoutFaults(run.options, listFaultNames(run.options));
  const { outcome } = await runForVerdict(vary(run, { options }), { baseline });
  const repeated = outcome.kind === "crashed" ? [] : outcome.judged.findings;
  const recurs = ({ kind }: Finding) =>
    repeated.some((other) => other.kind === kind && other.severity === "error");
  const refuted = [...recurring.filter((finding) => !recurs(finding)), ...vanishing.filter(recurs)];
  const errorKinds = new Set(repeated.filter(({ severity }) => severity === "error").map(({ kind }) => kind));
  if (errorKinds.size !== 1 || !errorKinds.has("data-race")) refuted.push(...racing);
  const problems = refuted.map(({ summary }) => `Not what the experiment showed: ${summary}`);
  return { proofCount: 1, problems };
}
