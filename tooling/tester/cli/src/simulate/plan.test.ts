import { pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";
import { withVirtualTimeDefaults } from "@gossip-glomers/challenges";
import {
  DEFAULT_KEY_COUNT,
  parseTestArguments,
  shellQuote,
  splitShellWords,
  type TestOptions,
} from "@gossip-glomers/engine";
import { renderSnippet } from "@gossip-glomers/runner/shrink/simulate-snippet";
import { expect, test } from "vitest";
import { toModuleFile } from "./module-runner.ts";
import { type Plan, planRuns } from "./plan.ts";

/** Evaluates a snippet without its imports, and returns what its calls to `simulate` would run. */
async function planSnippet(source: string): Promise<readonly Plan[]> {
  const plans: Plan[] = [];
  const script = source.replace(/^(import |\s*await import\().*/gm, "").replace("import.meta.url", "testUrl");
  await runInNewContext(script, {
    URL,
    testUrl: pathToFileURL("bug.test.ts").href,
    invariants: { rule: () => () => {} },
    test: (_title: string, body: (context: object) => unknown) => body({}),
    simulate: (url: URL, options: Parameters<typeof planRuns>[1]) =>
      plans.push(planRuns(toModuleFile(url), options)),
  });
  return plans;
}

function normalize(options: TestOptions): TestOptions {
  // The snippet imports the invariants instead of naming their file.
  return {
    ...options,
    notes: [],
    hasDrawnFaults: true,
    invariantsFile: null,
    keyCount: options.keyCount ?? DEFAULT_KEY_COUNT,
  };
}

test.each([
  "-w echo",
  "-w echo --rate 1000 --node-count 2",
  "-w kafka --node-count 2 --final-phase --recovery 3",
  "-w txn-rw-register --key-count 3 --consistency-models read-committed --concurrency 7",
  "-w lin-kv --node-count 3 --latency 10 --at '1s n0 write [0 1]' --at '1.5-3.5s cut n0'",
  "-w broadcast --nodes a,b --latency 5 --latency-dist uniform --slow a=30 --loss 0.1 --at '1s a broadcast 1'",
  "-w g-counter --faults kill,straggle --brief-faults --aim --nemesis-interval 0.5 --max-down 1 --fifo",
  "-w mutex --node-count 3 --nemesis partition --faults kill --aim --nemesis-interval 1",
  `-w echo --env "GREETING=it's me" --invariants 'my rules.ts' --at '0s n1 echo "a b"'`,
])("the snippet for %s repeats that run exactly", async (line) => {
  const file = 'my "server" #1 100%.ts';
  const argv = [...splitShellWords(line), "--module", file];
  const options = withVirtualTimeDefaults(parseTestArguments(argv, ["--name", "two words"]));
  const snippet = {
    title: 'a "title"\n',
    file,
    shrunk: { options, seeds: [0] },
    random: { options, seeds: [1, 2, 3] },
  };
  const plans = await planSnippet(renderSnippet(snippet, "vitest"));
  const runs = plans.flatMap(({ seeds, swarm }) => seeds.map((seed) => [seed, normalize(swarm.draw(seed))]));
  expect(runs).toEqual([0, 1, 2, 3].map((seed) => [seed, normalize(options)]));
});

test.each(["/home/o'brien/rules.js", "a\\b.js", '"a".js'])(
  "a function's options keep the quoted path %s",
  (path) => {
    const { swarm } = planRuns(null, { workload: "echo", options: ` --invariants  ${shellQuote(path)}\n` });
    expect(swarm.draw(1).invariantsFile).toBe(path);
  },
);
