/** The page's font, for text that is measured or drawn on a canvas. It must match `style/base.css`. */

export const FONT_WEIGHTS = { regular: 400, bold: 600 } as const;

export function cssFont(sizePx: number, weight: number = FONT_WEIGHTS.regular): string {
  return `${weight} ${sizePx}px Inter, system-ui, sans-serif`;
}
