/** A learner's additions to a template's folder change neither the program that is tested nor the verdict. */
import { cpSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { extname, join } from "node:path";
import { MAX_FOLDERS } from "@gossip-glomers/host/files/project-files";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import { beforeAll, describe, expect, it } from "vitest";
import { useDebianCrates } from "../utils/debian-crates.ts";
import { glomers, glomersWithEnv, useTempDirectories } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";

const createDirectory = useTempDirectories();

/** The first build in Go compiles its standard library, and that in Rust compiles serde_json. */
const BUILD_TIMEOUT_MS = 300_000;

interface Template {
  readonly flag: string;
  readonly source: string;
  /** The path for a backup of `source`, with the part's id in its name. */
  readonly backup: string;
  /** A script that imports the node. */
  readonly importer?: string;
  readonly tool?: Parameters<typeof canTest>[0];
}

const TEMPLATES: readonly Template[] = [
  { flag: "--lang=js", source: "node.mjs", backup: "node-3a.mjs", importer: 'import "./node.mjs";' },
  { flag: "--lang=ts", source: "node.ts", backup: "node-3a.ts", importer: 'import "./node.ts";' },
  { flag: "--library", source: "server.ts", backup: "server-3a.ts", importer: 'import "./server.ts";' },
  {
    flag: "--lang=python",
    source: "node.py",
    backup: "node-3a.py",
    importer: "import node",
    tool: "python3",
  },
  {
    flag: "--lang=ruby",
    source: "node.rb",
    backup: "node-3a.rb",
    importer: 'require "./node"',
    tool: "ruby",
  },
  { flag: "--lang=go", source: "main.go", backup: "3a/main.go", tool: "go" },
  { flag: "--lang=rust", source: "src/main.rs", backup: "src/bin/part-3a.rs", tool: "cargo" },
];

/** @param solved - the text of a node that passes */
type Change = (folder: string, template: Template, solved: string) => void;

const writeCommand = (bin: string): string => `maelstrom test -w broadcast --bin ${bin} --node-count 1\n`;

const CHANGES: Readonly<Record<string, Change>> = {
  "a backup": (folder, { backup }, solved) => writeFiles(folder, { [backup]: solved }),
  "notes in place of the README": (folder, { backup }, solved) =>
    writeFiles(folder, { [backup]: solved, "README.md": `Before, I ran:\n# ${writeCommand(backup)}` }),
  scripts(folder, { source, importer }) {
    writeFiles(folder, { "3a.sh": "#!/bin/sh\necho broadcast_ok", "check.sh": writeCommand("3a.sh") });
    if (importer !== undefined) writeFiles(folder, { [`profile${extname(source)}`]: importer });
  },
  "a .gitignore": (folder) => writeFiles(folder, { ".gitignore": "*\n" }),
  "folders of tests": (folder, { backup }, solved) =>
    writeFiles(folder, { [`tests/${backup}`]: solved, [`spec/${backup}`]: solved }),
  "many folders"(folder) {
    for (let index = 0; index < MAX_FOLDERS; index++) mkdirSync(join(folder, `data-${index}`));
  },
};

for (const template of TEMPLATES) {
  const { flag, source, tool } = template;

  describe.runIf(tool === undefined || canTest(tool))(`with ${flag}, a broken node still fails`, () => {
    const { path } = createDirectory();
    let expectedProgram: unknown;

    async function testCopy(change: Change) {
      // With Cargo, reuse one path for all copies. They then share a target folder, so serde_json is built
      // only once.
      const folder = tool === "cargo" ? join(path, "copy") : createDirectory().path;
      rmSync(folder, { recursive: true, force: true });
      cpSync(join(path, "solved"), folder, { recursive: true });
      const solved = readFileSync(join(folder, source), "utf8");
      // This mistake ends a run at once, also in real time.
      writeFiles(folder, { [source]: solved.replaceAll("topology", "topolgy") });
      change(folder, template, solved);
      const env = { CARGO_TARGET_DIR: join(path, "target") };
      const { code, out } = await glomersWithEnv(env, folder, "challenges", "3a", "--seed", "1", "--json");
      return { code, program: JSON.parse(out).tests[0]?.program };
    }

    beforeAll(async () => {
      await glomers(path, "new", "solved", flag, "-w", "broadcast");
      if (tool === "cargo") useDebianCrates(join(path, "solved"));
      const { code, program } = await testCopy(() => {});
      expect(code).toBe(1);
      expectedProgram = program;
    }, BUILD_TIMEOUT_MS);

    it.each(Object.entries(CHANGES))("beside %s", async (_, change) => {
      expect(await testCopy(change)).toEqual({ code: 1, program: expectedProgram });
    });
  });
}
