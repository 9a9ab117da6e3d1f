/** Formats the shell commands that take the user to a part of the course. */
import { relative } from "node:path";
import type { Part } from "@gossip-glomers/challenges";
import { shellQuote } from "@gossip-glomers/engine";
import { toOperand } from "@gossip-glomers/host/build/launch";
import type { TemplateName } from "@gossip-glomers/programs/templates";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { getWorkload } from "@gossip-glomers/runner/parts/part-options";
import type { Context } from "../../terminal/context.ts";
import { getCliNameIn } from "../../terminal/detect-cli-name.ts";

export type Surroundings = Pick<Context, "directory" | "entryPoint" | "env" | "output">;

/**
 * What the user must do to start working on a part. `folder` is an absolute path.
 *
 * - `stay`: run the part in the current folder, with `words` as further arguments.
 * - `enter`: change to the folder of an existing node.
 * - `create`: create a node with `glomers new`.
 * - `name program`: pass `--bin`, because we neither found a program nor know which template to use.
 */
export type NextAction = {
  readonly part: Part;
} & (
  | { readonly kind: "stay"; readonly words: readonly string[] }
  | { readonly kind: "enter"; readonly folder: string }
  | { readonly kind: "create"; readonly folder: string; readonly template: TemplateName }
  | { readonly kind: "name program" }
);

export function formatStep(step: NextAction, context: Surroundings): string {
  switch (step.kind) {
    case "stay":
      return formatCommand(getCliName(), [...listPartArguments(step.part, context), ...step.words]);
    case "enter":
      return formatPartCommand(step.part, relative(context.directory, step.folder) || ".", context);
    case "create":
      return formatCommand(getCliName(), listCreateArguments(step, context));
    case "name program":
      return `${getCliName()} challenges ${step.part.id} --bin YOUR_PROGRAM`;
  }
}

/**
 * Returns the command that runs a part in a node's folder. Adds `--watch` only if the output is a terminal,
 * because a pipe's reader waits for the command to end.
 *
 * @param folder - as the user would type it
 */
export function formatPartCommand(part: Part, folder: string, context: Surroundings): string {
  const command = formatCommand(getCliNameIn(folder, context), listPartArguments(part, context));
  return `${formatCd(folder)} && ${command}`;
}

/** @param folder - the absolute path of the command's working directory */
export function formatCommandIn(folder: string, words: readonly string[], context: Surroundings): string {
  const path = relative(context.directory, folder);
  if (path === "") return formatCommand(getCliName(), words);
  return `${formatCd(path)} && ${formatCommand(getCliNameIn(path, context), words)}`;
}

export function formatCd(folder: string): string {
  return `cd ${shellQuote(toOperand(folder))}`;
}

function formatCommand(cliName: string, words: readonly string[]): string {
  return [cliName, ...words.map(shellQuote)].join(" ");
}

function listPartArguments(part: Part, { output }: Surroundings): readonly string[] {
  return ["challenges", part.id, ...(output.interactive ? ["--watch"] : [])];
}

export function listCreateArguments(
  { part, folder, template }: Extract<NextAction, { kind: "create" }>,
  { directory }: Surroundings,
): readonly string[] {
  const templateArgs = template === "library" ? ["--library"] : ["--lang", template];
  const operand = toOperand(relative(directory, folder) || ".");
  return ["new", operand, ...templateArgs, "-w", getWorkload(part), "--empty"];
}
