/** Type-checks the TypeScript examples in the docs, and in the libraries' doc comments. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";
import { listPackages } from "@gossip-glomers/release/published";
import { documents, root } from "@gossip-glomers/site/documents";
import { afterAll, beforeAll, expect, test } from "vitest";
import { extractExamples } from "../src/examples.ts";
import { runProgram } from "./run-program.ts";

const scratch = mkdtempSync(join(tmpdir(), "glomers-examples-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** Links the packages that the examples import, as if they were installed. */
function linkDependencies(): void {
  mkdirSync(join(scratch, "node_modules/@gossip-glomers"), { recursive: true });
  for (const { folder, manifest } of listPackages(root)) {
    symlinkSync(folder, join(scratch, "node_modules", manifest.name));
  }
  const ciModules = join(root, "tooling/ci/node_modules");
  for (const name of ["vitest", "@types"])
    symlinkSync(join(ciModules, name), join(scratch, "node_modules", name));
  symlinkSync(join(root, "packages/protocol/node_modules/zod"), join(scratch, "node_modules/zod"));
}

beforeAll(linkDependencies);

test("every example in TypeScript compiles", async () => {
  const files = documents.flatMap(({ path, text }) =>
    Object.entries(extractExamples(text)).map(([name, source]) => {
      const file = join(scratch, path.replace(/\.md$/, ""), name);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, source);
      return file;
    }),
  );
  expect(files.length).toBeGreaterThan(5);
  expect(await compile(files)).toBe("");
});

/** The names that an `@example` may use without defining them. */
const PRELUDE = `
import { Deadline, linKv, linTso, lwwKv, seqKv } from "@gossip-glomers/kv-client";
import { attachServices } from "@gossip-glomers/kv-client/testing";
import { broadcast, echo, gCounter, linKvWorkload, txnListAppend, txnRwRegister, uniqueIds } from "@gossip-glomers/protocol";
import type { TxnAppend, TxnReadList, TxnReadRegister, TxnWrite } from "@gossip-glomers/protocol";
import { forwardError, isRpcError, type Json, kv, message, narrowKeys, narrowValues, Node, RpcError } from "@gossip-glomers/protocol";
import { runNode, runServer } from "@gossip-glomers/protocol/stdio";
import { cluster, probe } from "@gossip-glomers/protocol/testing";
import { assertInvariant } from "@gossip-glomers/protocol/toolkit";
import { expect } from "vitest";
import { z } from "zod";
declare const node: Node;
declare function server(node: Node): void;
`;

/** Matches a doc comment from its `@example` on, and the name that is declared below it. */
const DOC_EXAMPLE = /\* @example\n(.*?)\*\/\s*(?:export declare (?:class|const|function) )?(\w+)/gs;

/** Lists the examples in a library's built declarations, which are what an editor shows. */
function listDocExamples(library: string): { readonly name: string; readonly source: string }[] {
  const dist = join(root, "packages", library, "dist");
  const files = listFolder(dist, { recursive: true });
  const declarations = files.filter((file) => file.endsWith(".d.ts"));
  const text = declarations.map((file) => readFileSync(join(dist, file), "utf8")).join("\n");
  return [...text.matchAll(DOC_EXAMPLE)].map(([, comment = "", name = ""]) => {
    const blocks = Object.values(extractExamples(comment.replace(/^ *\* ?/gm, "")));
    expect(blocks, `the @example of ${name} must be one block of ts`).toHaveLength(1);
    return { name, source: blocks.join("") };
  });
}

test.each([
  {
    library: "protocol",
    names:
      "Node onInit serve on send rpc quorum after every sleep message RpcError isRpcError runNode " +
      "runServer probe cluster request restart txnListAppend txnRwRegister",
  },
  { library: "kv-client", names: "linKv cas update seqKv lwwKv linTso Deadline attachServices" },
])("the main names of $library have an @example, and each compiles", async ({ library, names }) => {
  const examples = listDocExamples(library);
  expect(examples.map(({ name }) => name)).toEqual(expect.arrayContaining(names.split(" ")));
  const files = examples.map(({ name, source }, index) => {
    const file = join(scratch, `${library}-${index}-${name}.ts`);
    // The block lets an example define a `node` or `server` of its own.
    writeFileSync(file, `${PRELUDE}{\n${source}}\n`);
    return file;
  });
  expect(await compile(files)).toBe("");
});

/** Returns the compiler's errors. */
async function compile(files: readonly string[]): Promise<string> {
  const compilerOptions = {
    module: "nodenext",
    target: "es2025",
    lib: ["es2025"],
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    types: ["node"],
    skipLibCheck: true,
  };
  writeFileSync(join(scratch, "package.json"), '{ "type": "module" }');
  writeFileSync(join(scratch, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  const { output } = await runProgram(join(root, "node_modules/.bin/tsc"), ["-p", scratch], { cwd: scratch });
  return output;
}
