/**
 * docs/reference/options.md lists the options in the help of every command. After changing an option, update
 * the page with `npx vitest run test/run-tests/options-docs.test.ts -u`.
 */
import { expect, it } from "vitest";
import { runCommandLine } from "../../src/commands/command-line.ts";
import { createRecordedOutput } from "../../src/terminal/recorded-output.fixture.ts";

async function readHelp(command: string): Promise<readonly string[]> {
  const output = { ...createRecordedOutput(), columns: 10_000 };
  const words = command.split(" ").filter((word) => word !== "");
  await runCommandLine(
    [...words, "--help"],
    { version: "", output, directory: "/", entryPoint: "", env: {}, readFile: () => "" },
    () => 0,
  );
  return output.printed.join("\n").split("\n");
}

type Entry = readonly [name: string, description: string];

/** Splits each line below a heading into a name (`-w, --workload <name>`) and a description. */
function listEntries(help: readonly string[], heading: string): readonly Entry[] {
  const rest = help.slice(help.indexOf(heading) + 1);
  const end = rest.findIndex((line) => !line.startsWith("  "));
  return rest
    .slice(0, end < 0 ? rest.length : end)
    .map((line) => line.trim().split(/ {2,}/))
    .map(([name = "", ...texts]) => [name, texts.join(" ")] as const);
}

async function listCommands(group: string): Promise<readonly string[]> {
  const help = await readHelp(group);
  const headings = help.filter(
    (line) => /^\S.*:$/.test(line) && !/^(Options|Examples|Terms|Exit codes)/.test(line),
  );
  const names = headings
    .flatMap((heading) => listEntries(help, heading))
    .map(([usage]) => usage.split(" ")[0] ?? "");
  return names.filter((name) => name !== "help").map((name) => `${group} ${name}`.trim());
}

function listOptionHeadings(help: readonly string[]): readonly string[] {
  return help.filter(
    (line) => /^\S.*:$/.test(line) && !/^(Usage|Arguments|Examples|Exit codes|Commands)/.test(line),
  );
}

function listOptions(help: readonly string[], heading: string): readonly Entry[] {
  return listEntries(help, heading).filter(
    ([flags]) => /^(-|[A-Z_]+$)/.test(flags) && !flags.includes("--help"),
  );
}

/** These options are described under `glomers test`, or have no effect. */
const needsOnlyNames = (heading: string): boolean => /^(Options from glomers test|Accepted)/.test(heading);

const formatNames = (options: readonly Entry[]): string =>
  options.map(([flags]) => `\`${flags.replace(/ <.*/, "")}\``).join(", ");

/**
 * @param testOptions - the options of `test`. If another command has an identical option, its section lists
 * only the name.
 */
async function renderSection(command: string, testOptions: readonly Entry[]): Promise<string> {
  const help = await readHelp(command);
  const isRepeated = ([flags, text]: Entry): boolean =>
    command !== "test" && testOptions.some((option) => option[0] === flags && option[1] === text);
  const repeated: Entry[] = [];
  let section = "";
  for (const heading of listOptionHeadings(help)) {
    const options = listOptions(help, heading);
    if (needsOnlyNames(heading)) {
      section += `${heading} ${formatNames(options)}.\n\n`;
      continue;
    }
    repeated.push(...options.filter(isRepeated));
    const own = options.filter((option) => !isRepeated(option));
    if (own.length === 0) continue;
    if (heading !== "Options:") section += `${heading}\n\n`;
    for (const [flags, text] of own) section += `- \`${flags}\`: ${text.replaceAll("<", "\\<")}\n`;
    section += "\n";
  }
  if (repeated.length > 0) section += `As in [\`test\`](#glomers-test): ${formatNames(repeated)}.\n\n`;
  return `## glomers ${command}\n\n${section || "No options.\n\n"}`;
}

it("docs/reference/options.md has every option of every command", async () => {
  const topLevel = await listCommands("");
  const maelstrom = await listCommands("maelstrom");
  const commands = [...topLevel.filter((name) => name !== "maelstrom"), ...maelstrom];
  const testHelp = await readHelp("test");
  const testOptions = listOptionHeadings(testHelp).flatMap((heading) => listOptions(testHelp, heading));
  const sections = await Promise.all(commands.map((command) => renderSection(command, testOptions)));
  const head =
    "# All options\n\nThis page is generated from the commands' `--help`. See also [Commands](commands.md).\n\n";
  const page = `${head}${sections.join("")}`.trimEnd();
  await expect(`${page}\n`).toMatchFileSnapshot("../../../../../docs/reference/options.md");
});
