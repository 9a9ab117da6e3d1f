/** Components of the report page, for other pages to embed. Their styles are in `style.css`. */
export { computeTimeTicks } from "./format.ts";
export { Hatching } from "./hatching.tsx";
export { Page } from "./page.tsx";
export type { Selection } from "./selection.ts";
export { useWidth } from "./use-width.ts";
