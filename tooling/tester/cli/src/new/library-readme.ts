/** The README sections that only a project from `glomers new --library` has. */
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import type { WorkloadName } from "@gossip-glomers/protocol";
import { buildMaelstromCommand, LIBRARY_BUILD_OUTPUT, NPM_BUILD_COMMAND } from "./maelstrom-commands.ts";

/** On Maelstrom, `lin-kv` needs two clients for each node, and enough requests for some `cas` to succeed. */
const OPTIONS_WITHOUT_CHALLENGE = "--node-count 1 --concurrency 2n --rate 100 --time-limit 10";

/**
 * Renders the section on testing in real time. Its commands run the built file, because Node cannot run all
 * the TypeScript syntax that the type check and `--module` accept.
 *
 * @param realTimeCommand - the `glomers test` command for the built file
 */
export function renderProcessSection(workload: WorkloadName, realTimeCommand: string): string {
  const parts = PARTS.filter((part) => part.limit !== null && getOfficialOptions(part).workload === workload);
  const lines = parts.flatMap(({ id, args }) => [`# Challenge ${id}`, buildMaelstromCommand(args)]);
  if (parts.length === 0) lines.push(buildMaelstromCommand(`-w ${workload} ${OPTIONS_WITHOUT_CHALLENGE}`));
  return `## In real time, and on Maelstrom

[Maelstrom](https://fly.io/dist-sys/1/) starts each node from an executable file, and so does \`glomers\` with \`--bin\`. Run these commands in this folder, and again after each change. The build writes \`${LIBRARY_BUILD_OUTPUT}\`, which runs on Node 26.13 or newer:

    ${NPM_BUILD_COMMAND}
    ${realTimeCommand}

To test that file on Maelstrom, put Maelstrom's folder in place of MAELSTROM:

${lines.map((line) => `    ${line}`).join("\n")}

Node can also run \`bin.ts\` without a build, if each of your imports names its \`.ts\` file, and you use no enums, parameter properties or decorators.
`;
}

/** @param options - the options of the README's `glomers test` */
export function renderTestSection(workload: WorkloadName, options: string): string {
  return `## Unit tests

\`server.test.ts\` sends requests to one node, on a simulated clock. The type check covers it too. Run it with Vitest:

    npm install && npm test

To check many seeds of the whole workload from a test, use \`simulate\`. Install it from the Git clone that you got \`glomers\` from. Replace CLONE with that folder's path:

    npm pack CLONE && npm install --save-dev ./glomers-*.tgz

\`\`\`ts
import { simulate } from "glomers/simulate";
import { test } from "vitest";

test("the node is valid on many seeds", { timeout: 60_000 }, ({ signal }) =>
  simulate(new URL("./server.ts", import.meta.url), {
    workload: "${workload}",
    options: "${options}",
    seeds: 10,
    signal,
  }));
\`\`\`
`;
}
