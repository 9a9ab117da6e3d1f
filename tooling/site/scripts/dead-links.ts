/**
 * Finds dead links in the built site. The Markdown tests do not cover the menus, front page or API, and
 * VitePress does not check anchors.
 */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { listFolder } from "@gossip-glomers/config/stray-files";

export function listDeadLinks(folder: string): readonly string[] {
  const pages = new Map<string, string>();
  for (const path of listFolder(folder, { recursive: true })) {
    if (path.endsWith(".html")) pages.set(path, readFileSync(join(folder, path), "utf8"));
  }
  const deadLinks: string[] = [];
  for (const [path, html] of pages) {
    if (!path.startsWith("manual/")) continue;
    for (const [, file = "", anchor = ""] of html.matchAll(/<a [^>]*?href="(?!\w+:)([^"#]*)#?([^"]*)"/g)) {
      const target = file === "" ? html : pages.get(join(dirname(path), file));
      const exists = target !== undefined && (anchor === "" || target.includes(` id="${anchor}"`));
      if (!exists) deadLinks.push(`${file}#${anchor} in ${path}`);
    }
  }
  return deadLinks;
}
