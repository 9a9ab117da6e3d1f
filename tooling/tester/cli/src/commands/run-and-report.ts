/** Runs a command line, and writes machine-readable results if the command supports them. */

import { splitAtTerminator } from "@gossip-glomers/runner/split-arguments";
import { findRowsFilePath, NO_RESULT_YET, readResultRequest } from "../result/options.ts";
import type { ResultReporter } from "../result/reporter.ts";
import { writeNotRunRow } from "../result/rows-file.ts";
import type { Context, Output } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";
import { runCommandLine } from "./command-line.ts";

/**
 * @param onStart - receives the reporter, so that the caller can finish the report if the process must exit
 * early
 */
export async function runAndReport(
  args: readonly string[],
  processContext: Context,
  onStart: (results: ResultReporter, isJson: boolean) => void = () => {},
): Promise<ExitCode> {
  const request = readResultRequest(processContext.argv);
  if (request === null) return runWithoutReporter(args, processContext);

  // Import lazily, so that other commands do not load the renderers.
  const { ResultReporter } = await import("../result/reporter.ts");
  const results = new ResultReporter(request, processContext);
  onStart(results, request.isJson);
  const output = request.isJson ? withoutStdout(processContext.output) : processContext.output;
  const context = { ...processContext, argv: request.argv, output, results };
  try {
    const code = await runCommandLine(
      args,
      context,
      (invocation) => {
        results.validate();
        return invocation.run(context);
      },
      (message) => results.addError(message),
    );
    results.finish(code);
    return code;
  } catch (error) {
    results.addError(error instanceof Error ? error.message : String(error));
    results.finish(context.interruption.cause?.code ?? exitCode.crashed);
    throw error;
  }
}

/**
 * Runs a command without a `ResultReporter`. `maelstrom challenges --json` writes its own result file, so if
 * that command ends early, we record the reason in the file.
 */
async function runWithoutReporter(args: readonly string[], context: Context): Promise<ExitCode> {
  const file = findRowsFilePath(context.argv);
  function recordReason(reason: string): void {
    if (file !== null) writeNotRunRow(file, reason, context.directory);
  }
  try {
    return await runCommandLine(
      args,
      context,
      (invocation) => {
        recordReason(NO_RESULT_YET);
        return invocation.run(context);
      },
      recordReason,
    );
  } catch (error) {
    recordReason(error instanceof Error ? error.message : String(error));
    throw error;
  }
}

/** Runs a command line on behalf of another command, which reports the result. */
export function runNestedCommand(args: readonly string[], context: Context): Promise<ExitCode> {
  const [argv, programArgs] = splitAtTerminator(args);
  const commandContext = { ...context, argv, programArgs };
  return runCommandLine(args, commandContext, (invocation) => invocation.run(commandContext));
}

function withoutStdout({ columns, printError, printWorkflowCommand }: Output): Output {
  const ignore = (): void => {};
  return {
    interactive: false,
    columns,
    colours: false,
    print: ignore,
    printError,
    printWorkflowCommand,
    clearScreen: ignore,
    status: ignore,
  };
}
