/**
 * Formats the stacks of a server's thread. One that passes through the author's code keeps only those frames, since an
 * author who logs an error wants none of the simulator's. They get the files and lines of the sources, where a compiler
 * has moved those.
 */
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { getOrAdd } from "@gossip-glomers/history";
import { findOrigin } from "../javascript/run/program.ts";
import type { ServerProgram } from "./program.ts";
import { isSourceFile } from "./sender-locator.ts";

const FORMAT_OF_NODE = Error.prepareStackTrace;

/** A worker loads one server after another, so this also undoes what an earlier call has done. */
export function mapStacks({ modules, root }: ServerProgram): void {
  const modulesByPath = new Map(modules.map((module) => [module.path, module]));
  /** A storm of exceptions formats a stack for each message, and comparing paths is slow. */
  const isSourceByUrl = new Map<string, boolean>();

  /** Node.js loads a file itself if the server imports it late, and by a computed path. */
  function isOwn(site: NodeJS.CallSite): boolean {
    const name = site.getFileName() ?? "";
    if (modulesByPath.has(name)) return true;
    if (!name.startsWith("file:")) return false;
    return getOrAdd(isSourceByUrl, name, () => isSourceFile(fileURLToPath(name), root));
  }

  /** Returns nothing for a frame in a compiler's helper. */
  function formatFrame(site: NodeJS.CallSite): string[] {
    const module = modulesByPath.get(site.getFileName() ?? "");
    if (module?.origins === undefined) return [String(site)];
    const line = site.getLineNumber() ?? 1;
    const origin = findOrigin(module, line);
    if (origin === undefined) return [];
    const place = `${resolve(root.directory, origin.file)}:${origin.line}`;
    return [String(site).replace(`${module.path}:${line}`, () => place)];
  }

  Error.prepareStackTrace = (error, sites) => {
    const hasModule = sites.some((site) => modulesByPath.has(site.getFileName() ?? ""));
    if (!hasModule && FORMAT_OF_NODE !== undefined) return FORMAT_OF_NODE(error, sites);
    const shown = hasModule ? sites.filter(isOwn) : sites;
    return [Error.prototype.toString.call(error), ...shown.flatMap(formatFrame)].join("\n    at ");
  };
}
