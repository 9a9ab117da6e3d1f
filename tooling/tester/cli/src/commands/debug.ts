/** `glomers debug`: replays one node of a stored run, under a debugger. */

import { resolve } from "node:path";
import { flag, oneOf, option, textOption } from "@gossip-glomers/engine";
import { checkRun, NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { escapeControls, wrapText } from "@gossip-glomers/report/terminal";
import { admitRun } from "@gossip-glomers/runner/memory/admit-run";
import { findLatestRun } from "@gossip-glomers/runner/store/find-runs";
import { resolveNamedWorkload } from "@gossip-glomers/runner/workload/named-workload";
import { disk } from "@gossip-glomers/trace/store";
import { chooseDebugger, DEBUGGERS, DRIVERS, findTerminalDevice } from "../debug/debuggers.ts";
import { writeMinimalInput } from "../debug/minimal-input.ts";
import { isBlamedByInvariant } from "../debug/recheck.ts";
import { describeAttempt, describeStopPoints } from "../debug/render.ts";
import { reproduceMistake } from "../debug/reproduce.ts";
import { runDebugSession } from "../debug/session.ts";
import { requireWorkload, resolveReplayedProgram, selectTarget } from "../debug/stored-run.ts";
import { defineCommand } from "../terminal/command.ts";
import { exitCode } from "../terminal/exit-code.ts";
import { storedRunWorkloadOption } from "./stored-run-workload.ts";

export const debug = defineCommand({
  description:
    "Replays the messages from a stored run to a single node. Stops before the message that led to the " +
    "wrong reply, so that you can debug it.",
  operands: [
    ["[run]", "a run folder from glomers or Maelstrom, or a folder of runs (uses the latest)", "store"],
    ["[node]", "node to debug; by default the one that the report blames"],
  ],
  options: {
    with: option({
      flags: "--with <debugger>",
      parse: oneOf(DEBUGGERS),
      description:
        `one of ${DEBUGGERS.join(", ")}; attach supports any other debugger and prints the process ID. ` +
        "By default pdb for Python, node for JavaScript and attach for other languages",
    }),
    dryRun: flag({ flags: "--dry-run", description: "only check whether the failure reproduces" }),
    shrink: flag({
      flags: "--shrink",
      description: "instead of debugging, write the shortest input that makes the node fail to a file",
    }),
    bin: textOption("--bin <file>", "path of the node's program, if it has moved"),
    workload: storedRunWorkloadOption,
  },
  help: `Examples:
  glomers debug                           debug the node that the latest run's report blames
  glomers debug store/latest n2           debug node n2
  glomers debug store/latest --with gdb

Exit codes:
  0 the failure reproduced   1 it did not   254 bad arguments`,
  read: ({ operands: [run = "", node = null], values }) => ({ run, node, ...values }),
  async run(options, context) {
    const { output, directory, interruption } = context;
    const named = await resolveNamedWorkload(options.workload, directory);
    const folder = findLatestRun(resolve(directory, options.run), options.run);
    await admitRun(folder, directory);
    const checked = checkRun(folder, { ...NO_OVERRIDES, workload: named?.workload ?? null }, disk);
    // Fail before the replay if the workload is unavailable. We need it to decide whether the failure
    // reproduces.
    requireWorkload(checked);
    const target = selectTarget(checked, options.node);
    const program = await resolveReplayedProgram(checked, options.bin, context);
    const summary = checked.findings[0]?.summary;
    if (summary !== undefined)
      output.print(`${wrapText(escapeControls(summary), output.columns).join("\n")}\n`);

    if (options.shrink) return writeMinimalInput(target.node, checked, program, context);
    const attempt = await reproduceMistake(target, checked, program, context);
    if (interruption.signal.aborted) return interruption.cause?.code ?? exitCode.interrupted;
    const isInvariant = isBlamedByInvariant(target.node, checked);
    output.print(describeAttempt(target, attempt, isInvariant));
    const { reproduction } = attempt;
    if (reproduction === null) return exitCode.failed;
    output.print(
      `\n${describeStopPoints(reproduction, isInvariant)}\nThe cause may also lie in another node.`,
    );
    if (options.dryRun) return exitCode.valid;
    const terminal = findTerminalDevice();
    if (terminal === null) {
      output.print("\nA debugger needs a terminal.");
      return exitCode.valid;
    }

    const driver = DRIVERS[options.with ?? chooseDebugger(program.file)];
    await runDebugSession(
      reproduction.target,
      { program, driver, terminal, isPaced: attempt.tries > 1 },
      context,
    );
    return interruption.cause?.code ?? exitCode.valid;
  },
});
