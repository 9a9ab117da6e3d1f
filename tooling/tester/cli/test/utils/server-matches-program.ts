/** Runs a server of `fixtures/both-forms.mjs` as a module and as a program. */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect } from "vitest";
import { fixture, glomers, installLibraries } from "./glomers.ts";

export const FORMS = ["server.mjs", "bin.mjs"];

export function createBothForms(name: string): string {
  const path = createProject({});
  installLibraries(path);
  copyFileSync(fixture("both-forms.mjs"), join(path, "servers.mjs"));
  const server = `import { ${name} } from "./servers.mjs";\nexport const server = ${name};\n`;
  const bin = [
    'import { runNode } from "@gossip-glomers/protocol/stdio";',
    'import { server } from "./server.mjs";',
    'runNode(server, { name: "node", version: "1", description: "A test node." });',
  ];
  writeFileSync(join(path, "server.mjs"), server);
  writeFileSync(join(path, "bin.mjs"), bin.join("\n"));
  return path;
}

export function run(project: string, form: string, options: string) {
  return glomers(
    project,
    ...`test --module ${form} --node-count 2 --time-limit 4 --seed 1 ${options}`.split(" "),
  );
}

export async function expectCodeInBothForms(name: string, workload: string, code: number): Promise<void> {
  const project = createBothForms(name);
  for (const form of FORMS) {
    // With --verbose, a failure is not shrunk.
    expect(await run(project, form, `-w ${workload} --rate 200 --json --verbose`), form).toMatchObject({
      code,
    });
  }
}
