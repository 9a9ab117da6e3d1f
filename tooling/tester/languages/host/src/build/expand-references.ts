/** Turns each `${env:NAME}` in a program's command back into the variable's value, just before it is used. */
import { OptionError } from "@gossip-glomers/engine/data";
import { mapPieces, toReference, type Variables } from "@gossip-glomers/trace";

interface Settings {
  readonly args: readonly string[];
  readonly env?: Variables | undefined;
}

/** @throws {OptionError} if a variable is not set */
export function expandReferences(text: string): string {
  return mapPieces(text, (literal) => literal, readVariable);
}

/** @throws {OptionError} if a variable is not set */
export function expandSettings<Program extends Settings>(program: Program): Program {
  const args = program.args.map(expandReferences);
  if (program.env === undefined) return { ...program, args };
  const variables = Object.entries(program.env).map(([name, value]) => [
    name,
    value && expandReferences(value),
  ]);
  return { ...program, args, env: Object.fromEntries(variables) };
}

/**
 * Like `expandReferences`, but leaves a reference to an unset variable as it is. Use it only to inspect a
 * command.
 */
export function expandIfSet(text: string): string {
  return mapPieces(
    text,
    (literal) => literal,
    (name) => process.env[name] ?? toReference(name),
  );
}

function readVariable(name: string): string {
  const value = process.env[name];
  if (value !== undefined) return value;
  throw new OptionError(
    `The program's settings refer to the environment variable ${name}, which is not set. ` +
      "Its value is never stored, so export it and run this command again",
  );
}
