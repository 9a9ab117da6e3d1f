/** Reports a bug in a workload's code, so that it is never mistaken for a bug in the node. */
import { parseStack, type StackFrame } from "@gossip-glomers/trace";
import { OptionError } from "../../options/option.ts";

/** Extends `OptionError`, so that the command exits with code 254 and gives no verdict. */
export class WorkloadError extends OptionError {
  override readonly name: string = "WorkloadError";
}

/** The keys that lead to a part of a definition, such as `["model", "step", "acquire"]`. */
export type DefinitionPath = readonly string[];

export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  /** The text of the line, if the source is at hand. */
  readonly text?: string;
}

/**
 * Locates a mistake in a workload's source. Returns the line that threw, or else the line that defines
 * `part`.
 *
 * @param stack - the stack of the error that the workload's code threw, or "" if it threw none
 */
export type Locate = (part: DefinitionPath, stack: string) => SourceLocation | null;

/** The kind of user code that has the mistake, as named in error messages. */
export type CodeRole = "workload" | "invariants file";

export interface Mistake {
  /** Default: "workload". */
  readonly role?: CodeRole;
  readonly part: DefinitionPath;
  /** What is wrong. The error message starts with the name of `part`, and continues with this text. */
  readonly problem: string;
  /** Further sentences: the arguments of the call, or what to do. */
  readonly notes?: readonly string[];
  /** The error that the workload's code threw. */
  readonly cause?: unknown;
}

export function createWorkloadError(locate: Locate, mistake: Mistake): WorkloadError {
  const { role = "workload", part, problem, notes = [], cause } = mistake;
  const location = locate(part, String(Object(cause).stack ?? ""));
  const lines = [`${nameSubject(role, part)} ${problem}`];
  if (location !== null) lines[0] = `${location.file}:${location.line}: ${lines[0]}`;
  if (location?.text !== undefined) lines.push(`  ${location.line} | ${location.text.trim()}`);
  lines.push(...notes, `This is a mistake in the ${role}. It says nothing about the nodes.`);
  return new WorkloadError(lines.join("\n"), { cause });
}

function nameSubject(role: CodeRole, part: DefinitionPath): string {
  if (part.length === 0) return `the ${role}`;
  const name = part.join(".");
  return role === "workload" ? name : `the invariant ${JSON.stringify(name)}`;
}

/**
 * Locates mistakes when the source text is unavailable. Uses the innermost stack frame in the file that
 * called `defineWorkload`, and falls back to the `defineWorkload` call itself.
 */
export function locateByCaller(caller: StackFrame | undefined): Locate {
  return (_, stack) => parseStack(stack).find(({ file }) => file === caller?.file) ?? caller ?? null;
}
