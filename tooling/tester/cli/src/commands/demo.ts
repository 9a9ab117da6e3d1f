/** `glomers demo`: runs three short examples in virtual time and opens their reports. */

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseTestArguments, type Server } from "@gossip-glomers/engine";
import { readTitle } from "@gossip-glomers/report/html";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { runAndExplain } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { PAGE_FILE } from "@gossip-glomers/runner/store/page-file";
import { writePage } from "@gossip-glomers/runner/store/write-page";
import { defineCommand } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { openBrowser } from "../terminal/open-browser.ts";
import { racyCounter, retryingBroadcast, sendOnceBroadcast } from "./demo-servers.ts";

export const demo = defineCommand({
  description:
    "Runs three short examples in virtual time and opens their reports: a broadcast that loses a value in a partition, the " +
    "same broadcast with retries, and a counter with a lost update. You do not need to write any code.",
  options: {},
  read: () => null,
  run: (_, context) => runDemo(context),
});

interface Example {
  readonly title: string;
  readonly server: Server;
  /** The options of `glomers test`. */
  readonly args: string;
  readonly seed: number;
}

const BROADCAST_ARGS =
  "-w broadcast --node-count 5 --time-limit 10 --rate 5 --latency 20 --nemesis partition --nemesis-interval 4";

const EXAMPLES: readonly Example[] = [
  {
    title: "Nodes that send each value only once, with partitions",
    server: sendOnceBroadcast,
    args: BROADCAST_ARGS,
    seed: 3,
  },
  {
    title: "The same nodes, but they resend each value until it is acknowledged",
    server: retryingBroadcast,
    args: BROADCAST_ARGS,
    seed: 3,
  },
  {
    title: "A counter that reads its total and writes back a larger one",
    server: racyCounter,
    args: "-w g-counter --node-count 3 --time-limit 5 --rate 10 --latency 20",
    seed: 5,
  },
];

async function runDemo({ output, interruption, directory, version }: Context): Promise<ExitCode> {
  for (const { title, server, args, seed } of EXAMPLES) {
    // The parser requires a subject, but the server is passed directly, so nothing is imported.
    const options = parseTestArguments([...args.split(" "), "--module", "demo"]);
    const test = createBuiltInTest({ kind: "function", server }, options, seed);
    const config = { signal: interruption.signal, again: `${getCliName()} demo` };
    const storeConfig = { root: resolve(directory, options.store), version, isRepeatableByTest: false };
    const { run, folder } = await runAndExplain(test, config, storeConfig);
    const { outcome } = run;
    if (outcome.kind === "crashed") throw new Error(`${title}: ${outcome.reason}`);
    const url = writePage(folder, outcome.judged);
    const page = join(folder, PAGE_FILE);
    output.print(`${title}:\n  ${readTitle(readFileSync(page, "utf8"))}\n  ${url}\n`);
    await openBrowser(page);
  }
  // Always suggest `serve`, because the browser may open but show nothing. For example, Ubuntu's Firefox
  // cannot read files outside the home folder.
  output.print(`If your browser shows no report, run ${getCliName()} serve.`);
  return exitCode.valid;
}
