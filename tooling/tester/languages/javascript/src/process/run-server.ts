import "@gossip-glomers/protocol/console-to-stderr";
import { basename } from "node:path";
import { pathToFileURL } from "node:url";
import { runNode as runOurNode } from "@gossip-glomers/protocol/stdio";
import { configureServer } from "../server/configure-server.ts";

/**
 * Runs a module that exports `server` on stdin and stdout.
 *
 * @param variables - the names of the variables from which the server may take its options
 * @param library - the file of the server's own `protocol/stdio`, or null to use the CLI's
 */
export async function runServer(
  path: string,
  args: readonly string[],
  variables: readonly string[],
  library: string | null,
): Promise<void> {
  const env = Object.fromEntries(variables.map((name) => [name, process.env[name] ?? ""]));
  // Set `argv` first, because the module may parse it while loading. Omit the module's own path, so that it
  // does not mistake itself for the main module.
  process.argv = [...process.argv.slice(0, 2), ...args];
  const exports: unknown = await import(pathToFileURL(path).href);
  const getServer = await configureServer(exports, args, env);
  const server = getServer(exports);
  const runNode: typeof runOurNode =
    library === null ? runOurNode : (await import(pathToFileURL(library).href)).runNode;
  // Clear the server's arguments, which `runNode` would reject.
  process.argv = [process.execPath, path];
  runNode((node) => server(node), { name: basename(path), version: "", description: "" });
}
