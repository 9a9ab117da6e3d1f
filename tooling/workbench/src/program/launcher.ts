/**
 * The entry point of a process for the programs that Node cannot start by itself:
 *
 *     node launcher.js FILE [ARGUMENTS]                               a program in TypeScript
 *     node launcher.js --server [--env=NAME ...] FILE [ARGUMENTS]     a module that exports `server`
 *
 * As in virtual time, a server takes its options only from the variables that are named.
 */
import nodeModule from "node:module";
import { basename, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const ENV_FLAG = "--env=";

const words = process.argv.slice(2);
const fileIndex = words.findIndex((word) => !word.startsWith("--"));
const flags = words.slice(0, fileIndex);
const path = resolve(words[fileIndex] ?? "");
const args = words.slice(fileIndex + 1);

// Even a Node that runs TypeScript lacks enums and imports without an extension, which virtual time accepts.
if (/\.m?ts$/.test(path)) nodeModule.register("./typescript-hooks.js", import.meta.url);

if (flags.includes("--server")) await runServer();
else runProgram();

function runProgram(): void {
  process.argv = [process.execPath, path, ...args];
  nodeModule.runMain(path);
}

async function runServer(): Promise<void> {
  const { runNode } = await import("@gossip-glomers/protocol/stdio");
  const { configureServer } = await import("@gossip-glomers/guests/server");
  const names = flags.filter((flag) => flag.startsWith(ENV_FLAG)).map((flag) => flag.slice(ENV_FLAG.length));
  const env = Object.fromEntries(names.map((name) => [name, process.env[name] ?? ""]));
  const exports: unknown = await import(pathToFileURL(path).href);
  const getServer = await configureServer(exports, args, env);
  const server = getServer(exports);
  // The arguments have configured the server, and `runNode` would reject them as its own.
  process.argv = [process.execPath, path];
  runNode((node) => server(node), { name: basename(path), version: "", description: "" });
}
