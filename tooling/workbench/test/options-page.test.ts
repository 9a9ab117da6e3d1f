/**
 * docs/reference/options.md lists the options in the help of every command. After changing an option, update
 * the page with `npx vitest run test/options-page.test.ts -u`.
 */
import { expect, it } from "vitest";
import { createRecordedOutput } from "../src/cli/recorded-output.fixture.ts";
import { runProgram } from "../src/commands/command-line.ts";

async function readHelp(command: string): Promise<readonly string[]> {
  const output = { ...createRecordedOutput(), columns: 10_000 };
  const words = command.split(" ").filter((word) => word !== "");
  await runProgram(
    [...words, "--help"],
    { version: "", output, directory: "/", entryPoint: "", env: {}, readFile: () => "" },
    () => 0,
  );
  return output.printed.join("\n").split("\n");
}

/** Splits each line below a heading into a name (`-w, --workload <name>`) and a description. */
function listEntries(help: readonly string[], heading: string): readonly (readonly [string, string])[] {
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

/** These options are described under `glomers test`, or have no effect. */
const needsOnlyNames = (heading: string): boolean => /^(Options of test|Accepted)/.test(heading);

async function renderSection(command: string): Promise<string> {
  const help = await readHelp(command);
  const lists = help
    .filter((line) => /^\S.*:$/.test(line) && !/^(Usage|Arguments|Examples|Exit codes|Commands)/.test(line))
    .map((heading) => {
      const options = listEntries(help, heading).filter(
        ([flags]) => /^(-|[A-Z_]+$)/.test(flags) && !flags.includes("--help"),
      );
      if (options.length === 0) return "";
      if (needsOnlyNames(heading))
        return `${heading} ${options.map(([flags]) => `\`${flags.replace(/ <.*/, "")}\``).join(", ")}.\n\n`;
      const lines = options.map(([flags, text]) => `- \`${flags}\`: ${text.replaceAll("<", "\\<")}\n`);
      return `${heading === "Options:" ? "" : `${heading}\n\n`}${lines.join("")}\n`;
    });
  return `## glomers ${command}\n\n${lists.join("") || "No options.\n\n"}`;
}

it("docs/reference/options.md has every option of every command", async () => {
  const topLevel = await listCommands("");
  const maelstrom = await listCommands("maelstrom");
  const commands = [...topLevel.filter((name) => name !== "maelstrom"), ...maelstrom];
  const sections = await Promise.all(commands.map(renderSection));
  const head =
    "# All options\n\nThis page is generated from the commands' `--help`. See also [Commands](commands.md).\n\n";
  const page = `${head}${sections.join("")}`.trimEnd();
  await expect(`${page}\n`).toMatchFileSnapshot("../../../docs/reference/options.md");
});
