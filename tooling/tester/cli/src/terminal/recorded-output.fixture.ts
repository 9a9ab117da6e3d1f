/** An `Output` for tests, which records all text. */
import type { Output } from "./context.ts";

export interface RecordedOutput extends Output {
  readonly printed: string[];
  readonly errors: string[];
  readonly statuses: (string | null)[];
}

export function createRecordedOutput(settings: { interactive?: boolean } = {}): RecordedOutput {
  const printed: string[] = [];
  const errors: string[] = [];
  const statuses: (string | null)[] = [];
  return {
    interactive: settings.interactive ?? false,
    columns: 100,
    colours: false,
    printed,
    errors,
    statuses,
    print: (text) => printed.push(text),
    printError: (text) => errors.push(text),
    printWorkflowCommand: (command) => errors.push(command),
    clearScreen: () => {},
    status: (line) => statuses.push(line),
  };
}
