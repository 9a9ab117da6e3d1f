/** Supplies default options for `test`, `sweep` and `explore` in a `glomers new` project. */
import { join, resolve } from "node:path";
import { OptionReader, workloadNames } from "@gossip-glomers/engine";
import { guessProgram, NO_FLAGS } from "@gossip-glomers/programs/find/choose-program";
import { type Candidate, forChallenge } from "@gossip-glomers/programs/find/discovery/candidate";
import { canDetectWorkload } from "@gossip-glomers/programs/find/discovery/code-traits";
import { findPrograms } from "@gossip-glomers/programs/find/discovery/find-programs";
import { identifyTemplate, type Template } from "@gossip-glomers/programs/find/discovery/template";
import { Folder } from "@gossip-glomers/programs/find/folder";
import { findModulePath } from "@gossip-glomers/programs/resolve-subject";
import { getTemplate } from "@gossip-glomers/programs/templates";
import { statIfPresent } from "@gossip-glomers/trace/file-system";
import type { Command, CommandLine } from "../terminal/command.ts";

const MAELSTROM_DEFAULT_WORKLOAD = "lin-kv";

interface Project {
  readonly template: Template;
  readonly node: Candidate;
}

/** An option that the user has omitted. */
interface Default {
  readonly name: "workload" | "module";
  readonly flag: string;
  readonly value: string;
  readonly note: string;
}

/**
 * Fills in a missing `-w` when testing a `glomers new` project. If the user passes `--bin`, we keep
 * Maelstrom's default workload instead.
 */
export function withProjectWorkload(command: Command): Command {
  return withDefault(command, async (line) => {
    const { bin, module } = line.raw;
    const reader = new OptionReader(command.entries, line.raw, line.argv);
    if (reader.spelling("--workload") !== null || bin !== undefined) return null;
    const project =
      typeof module === "string"
        ? await findNamedProject(module, line)
        : guessProject(MAELSTROM_DEFAULT_WORKLOAD, line);
    const value = project && selectWorkload(project);
    if (value === null) return null;
    const note = `no -w given, so the workload is ${value}, which this project's node is written for`;
    return { name: "workload", flag: "-w", value, note };
  });
}

/** Supplies `--module`, for a command that runs only in virtual time. */
export function withProjectModule(command: Command): Command {
  return withDefault(command, async (line) => {
    const { workload, module } = line.raw;
    if (module !== undefined || typeof workload !== "string") return null;
    const project = guessProject(workload, line);
    const options = project && forChallenge(project.node).launch.options;
    if (options?.kind !== "module") return null;
    const note = `no --module given, so this project's node is tested: --module ${options.file}`;
    return { name: "module", flag: "--module", value: options.file, note };
  });
}

/** Adds the option as if the user had typed it, so that printed rerun commands include it. */
function withDefault(command: Command, findDefault: (line: CommandLine) => Promise<Default | null>): Command {
  return {
    ...command,
    async read(line) {
      const found = await findDefault(line);
      if (found === null) return command.read(line);
      const { name, flag, value, note } = found;
      const raw = { ...line.raw, [name]: value };
      const invocation = await command.read({ ...line, raw, argv: [...line.argv, flag, value] });
      return {
        options: invocation.options,
        run(context) {
          context.output.printError(`note: ${note}`);
          return invocation.run({ ...context, argv: [...context.argv, flag, value] });
        },
      };
    },
  };
}

/**
 * Guesses the program for this workload, and returns its `glomers new` project. Returns null if there is
 * none.
 */
function guessProject(workload: string, line: CommandLine): Project | null {
  const folder = new Folder(line);
  const choice = guessProgram(NO_FLAGS, { workload, part: null }, folder);
  if (!("subject" in choice) || choice.guess === null) return null;
  const node = choice.guess.candidate;
  const template = folder.contents.templates.get(node.entry);
  return template === undefined ? null : { template, node };
}

async function findNamedProject(file: string, { directory, env }: CommandLine): Promise<Project | null> {
  const path = await findModulePath(file, directory);
  if (path === null) return null;
  // If the path is a folder, it must be a Go package.
  const entry = statIfPresent(path)?.isDirectory() ? join(path, getTemplate("go").source) : path;
  const template = identifyTemplate("/", entry.slice(1));
  if (template === null) return null;
  const root = resolve("/", template.folder);
  const node = findPrograms(root, env).candidates.find((candidate) => join(root, candidate.entry) === entry);
  return node === undefined ? null : { template, node };
}

/**
 * Returns the workload that the project's node implements, or null if that is unclear. Trusts the code over
 * the project's title, because the node may have been rewritten.
 */
function selectWorkload({ template, node }: Project): string | null {
  if (node.mayServeLinKv) return MAELSTROM_DEFAULT_WORKLOAD;
  const original = workloadNames.find((name) => name === template.workload);
  // If the node handles no workload yet, use the workloads that its code mentions. For example, a fresh
  // `--empty` template names its request types, but does not implement them.
  const codeWorkloads = node.workloads.length > 0 ? node.workloads : node.mentionedWorkloads;
  if (original !== undefined && (!canDetectWorkload(original) || codeWorkloads.includes(original)))
    return original;
  const [handled = null, ...others] = node.workloads;
  return others.length === 0 ? handled : null;
}
