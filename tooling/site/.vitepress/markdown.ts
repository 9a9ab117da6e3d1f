/** Makes VitePress render Markdown as GitHub does. */
import { posix } from "node:path";
import { flowchart } from "@mermaid-js/diagram-flowchart";
import mermaid from "@mermaid-js/mermaid-base";
import type { MarkdownOptions, MarkdownRenderer } from "vitepress";
import { findPage, UNKNOWN_REPOSITORY } from "../scripts/pages.ts";
import { toAnchor } from "../src/documents.ts";

/**
 * Matches any `<` that does not start a tag used in our pages. Unescaped, Vue would treat `<T>` as a
 * component.
 */
const UNKNOWN_TAG = /<(?!\/?(a|br|details|img|summary)\b|!--)/g;

/** Arrows, box-drawing characters and marks such as ✓. */
const SYMBOL = /[\u2190-\u27bf]/g;

const DIAGRAM_THEMES = ["neutral", "dark"] as const;

await mermaid.registerPlugins([flowchart]);
await mermaid.preload({ themes: DIAGRAM_THEMES });

export const markdown: MarkdownOptions = {
  anchor: { slugify: toAnchor },
  // Otherwise a `{value}` at the end of a line would become HTML attributes.
  attrs: false,
  codeTransformers: [
    {
      // By default, Shiki gives up on a line after 500 ms, so a build on a busy machine would get wrong colours.
      preprocess(_code, options) {
        options.tokenizeTimeLimit = 0;
      },
    },
    // Wrap each symbol in a cell, because a phone's fallback font may differ in width and misalign a report's
    // columns.
    { postprocess: (html) => html.replace(SYMBOL, '<span class="cell">$&</span>') },
  ],
  config(md) {
    nameSourceFiles(md);
    resolveLinks(md);
    escapeVueSyntax(md);
    drawDiagrams(md);
  },
};

/** Replaces a link to a file that the site lacks with a tooltip. A path in the text would widen tables. */
function nameSourceFiles(md: MarkdownRenderer): void {
  md.core.ruler.push("name_source_files", ({ tokens }) => {
    let isInSourceLink = false;
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const href = token.attrGet("href");
      if (href?.startsWith(UNKNOWN_REPOSITORY)) {
        const path = href.slice(`${UNKNOWN_REPOSITORY}/`.length);
        Object.assign(token, {
          type: "abbr_open",
          tag: "abbr",
          attrs: [["title", `${path} in the repository`]],
        });
        isInSourceLink = true;
      } else if (isInSourceLink && token.type === "link_close") {
        Object.assign(token, { type: "abbr_close", tag: "abbr" });
        isInSourceLink = false;
      }
    }
  });
}

function resolveLinks(md: MarkdownRenderer): void {
  md.core.ruler.push("resolve_links", ({ tokens, env }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      // On GitHub, the anchor `#readme` is the top of a folder's README.
      const [target, anchor = "readme"] = token.attrGet("href")?.split("#") ?? [];
      const page = target && findPage(posix.join(posix.dirname(env.relativePath), target));
      if (page) token.attrSet("href", anchor === "readme" ? `/${page}` : `/${page}#${anchor}`);
    }
  });
}

function escapeVueSyntax({ renderer }: MarkdownRenderer): void {
  for (const type of ["text", "code_inline", "html_inline", "html_block"]) {
    const render = renderer.rules[type];
    if (render === undefined) continue;
    renderer.rules[type] = (...args) => {
      const html = render(...args).replaceAll("{{", "&#123;&#123;");
      return type.startsWith("html") ? html.replace(UNKNOWN_TAG, "&lt;") : html;
    };
  }
}

/** Draws each diagram during the build, once for each theme, so that no reader loads Mermaid. */
function drawDiagrams(md: MarkdownRenderer): void {
  md.core.ruler.push("draw_diagrams", ({ tokens }) => {
    for (const token of tokens.filter(({ info }) => info === "mermaid")) token.type = "mermaid";
  });
  md.renderer.rules.mermaid = (tokens, index) => {
    const source = tokens[index]?.content ?? "";
    const pictures = DIAGRAM_THEMES.map((theme) => {
      const { svg } = mermaid.renderSync(source, { config: { theme, flowchart: { useMaxWidth: false } } });
      const url = `data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`;
      return `<img data-theme="${theme}" src="${url}" alt="${md.utils.escapeHtml(source)}">`;
    });
    return `<p class="diagram">${pictures.join("")}</p>`;
  };
}
