/**
 * Finds a server's own copy of our library. That copy runs the server on Maelstrom, so it must run it in our
 * tests too. The CLI's copy may come from another release, with other methods and other behaviour.
 */
import { createRequire } from "node:module";
import { readManifest } from "../build/program-folder.ts";

const LIBRARY = "@gossip-glomers/protocol";

const DEPENDENCY_FIELDS = ["dependencies", "devDependencies", "peerDependencies"] as const;

/**
 * Returns the file of one of the library's entry points, or null if the server should use the CLI's copy.
 *
 * The server's package must declare the dependency. The solutions in the CLI's package bundle the library, and
 * must not get the copy of a project in which the CLI happens to be installed.
 */
export function findOwnLibrary(server: string, entryPoint: "" | "/stdio"): string | null {
  const manifest = readManifest(server);
  if (!DEPENDENCY_FIELDS.some((field) => LIBRARY in Object(manifest[field]))) return null;
  try {
    return createRequire(server).resolve(LIBRARY + entryPoint);
  } catch {
    // If the server imports the missing package, its own import reports that.
    return null;
  }
}
