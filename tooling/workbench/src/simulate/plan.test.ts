import { runInNewContext } from "node:vm";
import {
  DEFAULT_KEY_COUNT,
  parseTestArguments,
  splitShellWords,
  type TestOptions,
  withDefaultLatency,
} from "@gossip-glomers/engine";
import { expect, test } from "vitest";
import { renderSnippet } from "../shrink/simulate-snippet.ts";
import { type Plan, planRuns } from "./plan.ts";

/** Evaluates a snippet without its imports, and returns what its call to `simulate` would run. */
function planSnippet(source: string): readonly Plan[] {
  const plans: Plan[] = [];
  runInNewContext(source.replace(/^import .*/gm, ""), {
    test: (_title: string, body: () => unknown) => body(),
    simulate: (...args: Parameters<typeof planRuns>) => plans.push(planRuns(...args)),
  });
  return plans;
}

function normalize(options: TestOptions): TestOptions {
  return { ...options, notes: [], keyCount: options.keyCount ?? DEFAULT_KEY_COUNT };
}

test.each([
  "-w echo",
  "-w echo --rate 1000 --node-count 2",
  "-w kafka --node-count 2 --final-phase --recovery 3",
  "-w txn-rw-register --key-count 3 --consistency-models read-committed --concurrency 7",
  "-w lin-kv --node-count 3 --latency 10 --at '1s n0 write [0 1]' --at '1.5-3.5s cut n0'",
  "-w broadcast --nodes a,b --latency 5 --latency-dist uniform --slow a=30 --loss 0.1 --at '1s a broadcast 1'",
  "-w mutex --node-count 3 --nemesis partition --faults kill --aim --nemesis-interval 1",
  `-w echo --env "GREETING=it's me" --invariants 'my rules.ts' --at '0s n1 echo "a b"'`,
])("the snippet for %s repeats that run exactly", (line) => {
  const argv = [...splitShellWords(line), "--module", 'my "server".ts'];
  const options = withDefaultLatency(parseTestArguments(argv, ["--name", "two words"]));
  for (const seed of [0, 1, 2, 3]) {
    const source = renderSnippet({ options, seed }, 'a "title"\n', { cli: "glomers", runner: "vitest" });
    const runs = planSnippet(source).map(({ seeds, swarm }) => [seeds, normalize(swarm.draw(seed))]);
    expect(runs).toEqual([[[seed], normalize(options)]]);
  }
});

test.each(["/home/o'brien/rules.js", "a\\b.js", '"a".js'])(
  "a function's options keep the path %s",
  (path) => {
    const { swarm } = planRuns(null, { workload: "echo", options: ` --invariants  ${path}\n` });
    expect(swarm.draw(1).invariantsFile).toBe(path);
  },
);
