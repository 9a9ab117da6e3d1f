/** A menu in the terminal. */
import { exitCode } from "./exit-code.ts";

/** Returns the index of the choice. Ctrl-C exits immediately, because nothing needs cleaning up yet. */
export async function selectInTerminal(
  question: string,
  choices: readonly string[],
  exit: (code: typeof exitCode.interrupted) => void,
): Promise<number> {
  const { default: select } = await import("@inquirer/select");
  try {
    return await select({ message: question, choices: choices.map((name, value) => ({ name, value })) });
  } catch (error) {
    if (error instanceof Error && error.name === "ExitPromptError") exit(exitCode.interrupted);
    throw error;
  }
}
