/** Tunes the local search. VitePress sends `miniSearch`'s functions to the browser as text, so they stand alone. */
import type { DefaultTheme } from "vitepress";

export const search: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  // The index needs no colours, so code blocks lose their language. That saves the build a second highlighting.
  _render: (page, env, md) => md.renderAsync(page.replace(/^( *```)\w.*/gm, "$1"), env),
  miniSearch: {
    options: {
      // Stop words are dropped, so that a whole question finds its answer.
      processTerm: (term) =>
        /^(a|an|do|does|how|i|in|is|it|my|of|on|the|to|what|why)$/i.test(term) ? null : term.toLowerCase(),
    },
    searchOptions: {
      // Otherwise `cas` would find `can` and `has`.
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
      boost: { title: 4, titles: 2, text: 2 },
      // Most readers look for the manual, and neither for a type nor for the internals.
      boostDocument: (id) => (/^\/(api|tooling|docs\/internals)\//.test(id) ? 0.5 : 1),
    },
  },
};
