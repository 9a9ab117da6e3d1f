/** Module hooks (Node.js documentation, "Customization Hooks") that instrument the author's files for a recording. */
import { readFile } from "node:fs/promises";
import type { InitializeHook, LoadHook } from "node:module";
import { fileURLToPath } from "node:url";
import { instrumentSource } from "@gossip-glomers/guests/instrument";
import { toUserPath } from "@gossip-glomers/guests/node";
import { isAuthorsFile, type SourceRoot } from "./sender-locator.ts";

let root: SourceRoot | undefined;

export const initialize: InitializeHook<SourceRoot> = (data) => {
  root = data;
};

export const load: LoadHook = async (url, context, nextLoad) => {
  const loaded = await nextLoad(url, context);
  if (root === undefined || !url.startsWith("file:") || !loaded.format?.startsWith("module")) return loaded;
  const path = fileURLToPath(url);
  if (!isAuthorsFile(path, root.folder)) return loaded;
  const names = { file: toUserPath(path, root.directory), script: url };
  return { format: "module", source: await instrumentSource(await readFile(path, "utf8"), names) };
};
