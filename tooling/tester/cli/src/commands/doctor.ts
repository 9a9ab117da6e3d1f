/** `glomers doctor` and `glomers maelstrom doctor`: find missing dependencies and suggest fixes. */

import { flag, type Subject, textOption } from "@gossip-glomers/engine";
import { isCommandLine } from "@gossip-glomers/host/build/command-line";
import {
  checkMemory,
  type DoctorResult,
  examineMaelstrom,
  examineRuns,
  realMachine,
} from "@gossip-glomers/maelstrom";
import { hasFailed, renderDoctor, renderDoctorJson, type Section } from "@gossip-glomers/report/terminal";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { examineCopy } from "../doctor/copy.ts";
import { examineCommandLine, examineFolder } from "../doctor/program.ts";
import { examineGlomers, examineGo } from "../doctor/requirements.ts";
import { examinePython, examineRust } from "../doctor/self-tests.ts";
import { getHostEnvironment } from "../maelstrom/requirements.ts";
import { defineCommand } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";

const doctorOptions = {
  bin: textOption(
    "--bin <file>",
    "also check whether this program can be started as a node, without running it",
  ),
  json: flag({ flags: "--json", description: "print the results as JSON" }),
};

export const doctor = defineCommand({
  description:
    "Checks the dependencies of glomers and the real Maelstrom, and shows how to install what " +
    "is missing. Fails only if a dependency of glomers is missing; glomers maelstrom doctor checks the rest.",
  options: doctorOptions,
  help: `Examples:
  glomers doctor                  check this machine and the program in this folder
  glomers doctor --bin ./echo.py  also check whether this program can be started as a node
  glomers doctor --json           print machine-readable results

Exit codes:
  0 glomers has everything it needs   1 something is missing   254 bad arguments`,
  read: ({ values }) => values,
  async run(options, context) {
    const machine = realMachine(getHostEnvironment(context));
    const { bin } = options;
    // The value of `--bin` is either a command line, such as "python3 main.py", or a file.
    const isCommand = bin !== null && isCommandLine({ kind: "bin", file: bin }, context.directory);
    const namedPrograms: Subject[] = bin === null ? [] : [{ kind: "bin", file: bin, args: [] }];
    const ownFindings = [
      ...(await examineGlomers(machine)),
      await examineGo(machine),
      await examinePython(context.directory),
      await examineRust(context.directory),
      ...(bin === null ? await examineFolder(context) : []),
      ...(isCommand ? [await examineCommandLine(bin, context.directory)] : []),
      ...(await examineRuns(machine, isCommand ? null : bin)),
      ...(await examineCopy(namedPrograms, context.directory)),
      // Only warn, because the memory requirement comes from Maelstrom's JVM.
      downgradeToWarning(checkMemory(machine)),
    ];
    // Only `glomers maelstrom` needs Maelstrom, so its absence is a warning here.
    const maelstromFindings = (await examineMaelstrom(machine)).map(downgradeToWarning);
    const sections = [
      { title: "glomers", findings: ownFindings },
      { title: "the real Maelstrom (for glomers maelstrom only)", findings: maelstromFindings },
    ];
    return printReport(sections, options.json, context);
  },
});

export const maelstromDoctor = defineCommand({
  description: "Checks the dependencies of the real Maelstrom, and shows how to install what is missing.",
  options: doctorOptions,
  help: `Examples:
  glomers maelstrom doctor
  glomers maelstrom doctor --bin ./echo.py

Exit codes:
  0 Maelstrom has everything it needs   1 something is missing   254 bad arguments`,
  read: ({ values }) => values,
  async run(options, context) {
    const machine = realMachine(getHostEnvironment(context));
    const findings = [
      ...(await examineMaelstrom(machine)),
      ...(await examineRuns(machine, options.bin)),
      checkMemory(machine),
    ];
    return printReport([{ title: "the real Maelstrom", findings }], options.json, context);
  },
});

function printReport(sections: readonly Section[], isJson: boolean, { output }: Context): ExitCode {
  output.print(isJson ? renderDoctorJson(sections) : renderDoctor(sections, output.colours, getCliName()));
  return hasFailed(sections) ? exitCode.failed : exitCode.valid;
}

function downgradeToWarning(finding: DoctorResult): DoctorResult {
  return finding.state === "failed" ? { ...finding, state: "warning" } : finding;
}
