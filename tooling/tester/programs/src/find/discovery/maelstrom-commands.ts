/**
 * Finds the `maelstrom test` commands in the user's files, which show which program solves which part. Only
 * parses them: nothing here runs a command or asks a shell to expand a variable.
 *
 * A command is a line with `-w` and `--bin` in a Makefile, justfile, script, `package.json`, workflow or
 * README. Its options identify the part.
 */
import { basename, dirname, join, normalize } from "node:path";
import { getOfficialOptions, PARTS } from "@gossip-glomers/challenges";
import { splitShellWords } from "@gossip-glomers/engine";
import type { SourceTree } from "@gossip-glomers/host/files/source-tree";
import { flagValue } from "@gossip-glomers/trace";
import { type CommandVariables, readCommandVariables } from "./command-variables.ts";
import { type Claim, type Goal, getPartLetter, readClaim } from "./name-fit.ts";

export interface MaelstromCommand extends Claim {
  readonly file: string;
  readonly line: number;
  /** The value of `--bin`. It may still contain variables. */
  readonly bin: string;
  /** The program's arguments, after `--`. */
  readonly args: readonly string[];
  readonly variables: CommandVariables;
  /** Whether the command is commented out. The user may have finished that part, or abandoned the program. */
  readonly isComment: boolean;
  /** The words of the command and of the lines that lead up to it, such as a `cd` and a build. */
  readonly context: readonly string[];
  /** The words of every command in this file that builds `bin`, such as `go build -o bin/a ./cmd/a`. */
  readonly builders: readonly string[];
}

const COMMAND_FILES =
  /^(GNUmakefile|makefile|justfile|package\.json)$|\.(md|txt|org|sh|bash|mk|ya?ml|toml)$/i;

const WORKFLOWS = ".github/workflows";

/** `NAME := value` in a Makefile or justfile, and `NAME=value` in a script. */
const ASSIGNMENT = /^\s*(?:export\s+)?(\w+)\s*[:?]?=\s*(.*)$/;

/** `$(NAME)`, `${NAME}`, `{{NAME}}` and `$NAME`. */
const VARIABLE = /\$\((\w+)\)|\$\{(\w+)\}|\{\{\s*\.?(\w+)\s*\}\}|\$(\w+)/g;

/** Matches a Makefile or justfile rule and its first prerequisite. Also matches a YAML task. */
const RULE = /^ {0,4}([\w./%+-]+):(?!=)\s*(\S*)/;

/**
 * Limits variable expansion. Variables that refer to each other could double a line's length with each
 * definition.
 */
const MAX_LINE_LENGTH = 2_000;

/**
 * How many lines a command's `context` covers. This fits a typical recipe. In a long script, lines further
 * back are about other programs.
 */
const MAX_CONTEXT_LINES = 6;

const SHELL_OPERATOR = /^(&&?|\|\|?|;|\d?[<>&].*|#.*)$/;

/** Maelstrom's default. */
const DEFAULT_NODE_COUNT = 5;

/**
 * @param workflows - the file names in `.github/workflows`. `tree` omits that folder because it is hidden.
 */
export function listCommandFiles(tree: SourceTree, workflows: readonly string[]): readonly string[] {
  return [
    ...tree.files.filter((path) => COMMAND_FILES.test(basename(path))),
    ...tree.executables,
    ...workflows.map((name) => join(WORKFLOWS, name)),
  ];
}

/**
 * Lists the tasks that a user can run from a file: the file itself, and rules such as Makefile targets.
 * Documentation files have no tasks.
 */
export function listTaskNames(file: string, text: string): readonly string[] {
  if (/\.(md|txt|org)$/i.test(file)) return [];
  const rules = text.split("\n").flatMap((line) => RULE.exec(line)?.[1] ?? []);
  return [file, ...rules.map((rule) => join(dirname(file), rule))];
}

/**
 * Whether a command tests the goal's workload and part. If the goal names no part, the command must not name
 * one either.
 */
export function isForGoal({ workload, letters }: MaelstromCommand, goal: Goal): boolean {
  const letter = getPartLetter(goal.part);
  return workload === goal.workload && (letter === null ? letters === "" : letters.includes(letter));
}

/** Finds the commands in one file. Tracks variables, rules and build commands from line to line. */
export function parseMaelstromCommands(file: string, text: string): readonly MaelstromCommand[] {
  if (!text.includes("--bin")) return [];
  const commands: Omit<MaelstromCommand, "builders">[] = [];
  const buildersByOutput = new Map<string, string[]>();
  const variables = new Map<string, string>();
  const exported: string[] = [];
  let ruleName = "";
  let recentLines: string[] = [];
  for (const { number, text: written } of listLogicalLines(file, text)) {
    const line = expandVariables(written, variables);

    const [, name, value = ""] = ASSIGNMENT.exec(line) ?? [];
    if (name !== undefined) variables.set(name, value.replace(/^(["'])(.*)\1\s*$/, "$2").trim());
    // Skip indented exports, which may belong to a conditional or another recipe.
    if (name !== undefined && line.startsWith("export "))
      exported.push(`${name}=${splitShellWords(value)[0] ?? ""}`);

    const [, target, prerequisite = ""] = RULE.exec(line) ?? [];
    // In a Taskfile, `cmds:` looks like a rule but belongs to the current task.
    if (target !== undefined && target !== "cmds") {
      ruleName = target;
      recentLines = [];
      variables.set("<", prerequisite);
    }
    recentLines = [...recentLines, line].slice(-MAX_CONTEXT_LINES);

    const command = parseCommand(line, exported);
    if (command === null && line.includes(" -o ")) {
      const words = splitShellWords(line);
      const output = normalize(words[words.indexOf("-o") + 1] ?? "");
      buildersByOutput.getOrInsertComputed(output, () => []).push(...words);
    }
    if (command === null) continue;

    // The name of the rule or of the file may say which part the command tests.
    const claims = [join(dirname(file), ruleName), file].map((path) => readClaim(path, command.workload));
    const letters = claims.reduce(narrowLetters, command.letters);
    // Drop the `-w` option. Otherwise `-w echo` would look like a reference to a folder named `echo`.
    const context = recentLines.flatMap((words) =>
      splitShellWords(words.replace(/ (-w|--workload) +\S+/, "")),
    );
    commands.push({ ...command, letters, file, line: number, context });
    recentLines = [];
  }
  return commands.map((command) => ({
    ...command,
    builders: buildersByOutput.get(normalize(command.bin)) ?? [],
  }));
}

/**
 * Keeps the part letters that a name's `claim` also suggests, if any. This distinguishes parts with identical
 * options, such as 3d and 3e, or 5b and 5c.
 */
export function narrowLetters(letters: string, claim: Claim | null): string {
  const shared = [...letters].filter((letter) => claim?.letters.includes(letter));
  return shared.length === 0 ? letters : shared.join("");
}

interface Line {
  readonly number: number;
  readonly text: string;
}

/** Joins the lines that end in a backslash, and unwraps a command from JSON or from Markdown's backticks. */
function listLogicalLines(file: string, text: string): readonly Line[] {
  const lines: Line[] = [];
  let pending: Line | null = null;
  for (const [index, physical] of text.split(/\r?\n/).entries()) {
    const joined: string = ((pending?.text ?? "") + physical).slice(0, MAX_LINE_LENGTH);
    const number: number = pending?.number ?? index + 1;
    pending = joined.endsWith("\\") ? { number, text: `${joined.slice(0, -1)} ` } : null;
    if (pending === null) lines.push({ number, text: unwrapLine(file, joined) });
  }
  return lines;
}

function unwrapLine(file: string, line: string): string {
  if (file.endsWith(".md")) return line.replaceAll("`", " ");
  if (!file.endsWith(".json")) return line;
  return line.replace(/^\s*"([^"]+)":\s*"(.*)",?$/, "$1: true; $2").replaceAll('\\"', '"');
}

function expandVariables(line: string, variables: ReadonlyMap<string, string>): string {
  const expanded = line
    .replaceAll("$<", () => variables.get("<") ?? "")
    .replace(VARIABLE, (variable, ...groups: readonly (string | undefined)[]) => {
      const name = groups.find((group) => group !== undefined) ?? "";
      return variables.get(name) ?? variable;
    });
  return expanded.slice(0, MAX_LINE_LENGTH);
}

function parseCommand(
  line: string,
  exported: readonly string[],
): Pick<MaelstromCommand, "workload" | "letters" | "bin" | "args" | "variables" | "isComment"> | null {
  if (!line.includes("--bin")) return null;
  // Replace a command substitution such as `$(basename "$PWD")` with a single placeholder word.
  const words = splitShellWords(line.replace(/\$\([^()]*\)/g, "$$UNKNOWN"));
  const workloadAt = words.findIndex((word) => /^(-w|--workload(=.*)?)$/.test(word));
  if (workloadAt === -1) return null;
  const start = words.findLastIndex((word, index) => index < workloadAt && SHELL_OPERATOR.test(word));
  const end = words.findIndex((word, index) => index > workloadAt && SHELL_OPERATOR.test(word));
  const command = words.slice(start + 1, end === -1 ? undefined : end);
  const workload = flagValue(command, ["-w", "--workload"]);
  const bin = flagValue(command, ["--bin"]);
  if (workload === null || bin === null) return null;
  const isComment = words.slice(0, workloadAt).some((word) => /^(@?#|<!--)/.test(word));
  return {
    workload,
    letters: matchParts(workload, command),
    bin,
    args: readProgramArguments(command),
    variables: readCommandVariables([...exported, ...listLeadingWords(command)]),
    isComment,
  };
}

/** Returns the words before `maelstrom test`, as far back as the end of the previous command. */
function listLeadingWords(command: readonly string[]): readonly string[] {
  const words = command.slice(0, Math.max(command.lastIndexOf("test") - 1, 0));
  return words.slice(words.findLastIndex((word) => word.endsWith(";")) + 1);
}

/**
 * Returns the program's arguments after `--`. Stops at the first Maelstrom option, because users often put
 * those after `--` by mistake.
 */
function readProgramArguments(command: readonly string[]): readonly string[] {
  if (!command.includes("--")) return [];
  const words = command.slice(command.indexOf("--") + 1);
  const end = words.findIndex((word) => /^--(node-count|time-limit|rate|concurrency|nemesis)\b/.test(word));
  const args = end === -1 ? words : words.slice(0, end);
  return args.every((word) => /^[\w=.,:-]+$/.test(word)) ? args : [];
}

/** The options that distinguish the parts of one challenge. */
interface RunShape {
  readonly nodeCount: number;
  readonly hasPartitions: boolean;
  readonly model: string | null;
}

/** Returns the letters of the parts whose official tests are closest to this command. */
function matchParts(workload: string, command: readonly string[]): string {
  const shape = readRunShape(command);
  const parts = PARTS.filter((part) => part.limit !== null && getOfficialOptions(part).workload === workload);
  const distances = parts.map(({ args }) => measureDistance(shape, readRunShape(args.split(" "))));
  const nearest = parts.filter((_, index) => distances[index] === Math.min(...distances));
  return nearest.map(({ id }) => getPartLetter(id) ?? "").join("");
}

function readRunShape(command: readonly string[]): RunShape {
  return {
    nodeCount: Number(flagValue(command, ["--node-count"])) || DEFAULT_NODE_COUNT,
    hasPartitions: flagValue(command, ["--nemesis"]) !== null,
    model: flagValue(command, ["--consistency-models"]),
  };
}

/** Cluster size has the highest weight, then the consistency model, then partitions. */
function measureDistance(a: RunShape, b: RunShape): number {
  const classifySize = ({ nodeCount }: RunShape): number => Number(nodeCount > 1) + Number(nodeCount >= 10);
  const sizeDiffers = classifySize(a) !== classifySize(b);
  return (
    4 * Number(sizeDiffers) + 2 * Number(a.model !== b.model) + Number(a.hasPartitions !== b.hasPartitions)
  );
}
