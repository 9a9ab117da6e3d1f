/**
 * Settles when the fonts have loaded. Diagrams measure their text, so nothing is rendered before that.
 *
 * The build also emits this file as the page's first script, so that the fonts are decoded while the browser
 * parses the rest.
 */
export const fontsLoaded: Promise<unknown> = Promise.allSettled(
  ["400 14px Inter", "600 14px Inter", "400 13px Code"].map((font) => document.fonts.load(font)),
);
