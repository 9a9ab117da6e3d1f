/** The parts of the page, for other pages. Their look is in `style.css`. */
export type { Address } from "./address.ts";
export { Hatching } from "./hatching.tsx";
export { Page } from "./page.tsx";
export { momentsBetween } from "./text.ts";
export { useWidth } from "./use-width.ts";
