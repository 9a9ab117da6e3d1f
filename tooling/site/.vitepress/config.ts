/** The site's menus. The sidebar is the manual's own index, `docs/README.md`. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { posix } from "node:path";
import { type DefaultTheme, defineConfig } from "vitepress";
import { findEditUrl, findPage, repositoryUrl } from "../scripts/pages.ts";
import { markdown } from "./markdown.ts";
import { search } from "./search.ts";

/**
 * Builds sidebar entries from Markdown. The first link on a line becomes an entry, and the remaining links
 * become its children.
 */
function listEntries(
  text: string,
  resolve: (target: string) => string | undefined,
): DefaultTheme.SidebarItem[] {
  return text.split("\n").flatMap((line) => {
    const [first, ...items] = [...line.matchAll(/\[(.+?)\]\(([^)#]+)(.*?)\)/g)].map(
      ([, label = "", target = "", anchor]) => ({ text: label, link: `/${resolve(target)}${anchor}` }),
    );
    return first === undefined ? [] : [{ ...first, items }];
  });
}

const manualSections = readFileSync("../../docs/README.md", "utf8").split(/^## /m).slice(1);
const manualSidebar = manualSections.map((section) => ({
  text: section.slice(0, section.indexOf("\n")),
  collapsed: false,
  items: listEntries(section, (target) => findPage(posix.join("docs", target))),
}));
const apiEntries = listEntries(readFileSync("pages/api/README.md", "utf8"), (target) => `api/${target}`);

const faviconPath = createRequire(import.meta.url).resolve("@gossip-glomers/playground/favicon.svg");
const favicon = `data:image/svg+xml;base64,${readFileSync(faviconPath, "base64")}`;

export default defineConfig({
  title: "Gossip Glomers",
  description: "Six solutions to the Gossip Glomers in TypeScript, and a tester for your own.",
  srcDir: "pages",
  outDir: "dist/manual",
  // Use relative URLs, so that one build works under any path.
  base: "./",
  head: [["link", { rel: "icon", href: favicon }]],
  transformPageData({ relativePath, frontmatter }) {
    frontmatter.editLink = findEditUrl(relativePath) ?? false;
  },
  markdown,
  // The one large chunk is the search index, which is loaded only for a search.
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  themeConfig: {
    nav: [
      { text: "Manual", link: "/docs/README" },
      { text: "Messages", link: "/packages/protocol/docs/messages" },
      { text: "API", link: "/api/README", activeMatch: "^/api/" },
      // The playground is one folder above the manual. Setting `target` makes the link bypass VitePress's
      // router.
      { text: "Playground", link: "/../", target: "_self" },
    ],
    ...(repositoryUrl !== undefined && { socialLinks: [{ icon: "github", link: repositoryUrl }] }),
    editLink: { pattern: ({ frontmatter }) => frontmatter.editLink },
    sidebar: { "/": manualSidebar, "/api/": [{ text: "API", items: apiEntries }] },
    outline: [2, 3],
    search: { provider: "local", options: search },
  },
});
