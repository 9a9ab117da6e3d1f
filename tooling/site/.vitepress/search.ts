/**
 * Tunes the local search. The `miniSearch` functions must be self-contained, because VitePress sends them to
 * the browser as text.
 */
import type { DefaultTheme } from "vitepress";

export const search: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  // Strip the language from code blocks, to avoid highlighting them again for the index.
  _render: (page, env, md) => md.renderAsync(page.replace(/^( *```)\w.*/gm, "$1"), env),
  miniSearch: {
    options: {
      // Stop words are dropped, so that a whole question finds its answer.
      processTerm: (term) =>
        /^(a|an|do|does|how|i|in|is|it|my|of|on|the|to|what|why)$/i.test(term) ? null : term.toLowerCase(),
    },
    searchOptions: {
      // Disable fuzzy matching for short terms, or `cas` would find `can` and `has`.
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
      boost: { title: 4, titles: 2, text: 2 },
      // Rank the API, internals and changelogs lower, because most readers want the manual.
      boostDocument: (id) => (/^\/(api\/|tooling\/|docs\/internals\/)|\/CHANGELOG/.test(id) ? 0.5 : 1),
    },
  },
};
