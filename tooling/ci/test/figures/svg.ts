/** The frame and the shapes of the write-ups' pictures. */

export const WIDTH_PX = 800;

export interface Point {
  readonly x: number;
  readonly y: number;
}

export type Tone = "plain" | "muted" | "accent" | "wrong";

// The background is opaque, because the image follows the browser's colour scheme, and the surrounding site
// may use a different theme.
const STYLE = `
svg { --paper: #fff; --plain: #1f2328; --muted: #6e7781; --accent: #0969da; --wrong: #cf222e; }
@media (prefers-color-scheme: dark) {
  svg { --paper: #0d1117; --plain: #e6edf3; --muted: #8b949e; --accent: #58a6ff; --wrong: #ff7b72; }
}
.paper { fill: var(--paper); }
.plain { color: var(--plain); }
.muted { color: var(--muted); }
.accent { color: var(--accent); }
.wrong { color: var(--wrong); }
.area { fill: currentColor; opacity: 0.14; }
circle { fill: currentColor; }
polyline { fill: none; stroke: currentColor; }
polyline.accent { stroke-width: 1.7; }
text { font: 13px Helvetica, Arial, sans-serif; fill: currentColor; stroke: var(--paper); stroke-width: 3; stroke-linejoin: round; paint-order: stroke; }
`;

const ARROWHEAD_PX = 8;
const ARROWHEAD_RADIANS = 0.4;

export const escapeText = (text: string): string => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

export function drawPicture(title: string, heightPx: number, shapes: readonly string[]): string {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH_PX}" viewBox="0 0 ${WIDTH_PX} ${heightPx}" role="img">`,
    `<title>${escapeText(title)}</title>`,
    `<style>${STYLE}</style>`,
    '<rect class="paper" fill="#fff" width="100%" height="100%" rx="6"/>',
    ...shapes,
    "</svg>\n",
  ].join("\n");
}

export function drawText(
  { x, y }: Point,
  text: string,
  tone: Tone,
  anchor: "start" | "middle" | "end" = "middle",
): string {
  return `<text class="${tone}" x="${x.toFixed(1)}" y="${y.toFixed(1)}" text-anchor="${anchor}">${escapeText(text)}</text>`;
}

export const isText = (shape: string): boolean => shape.startsWith("<text");

export function drawLine(points: readonly Point[], tone: Tone, style: "solid" | "dashed" = "solid"): string {
  const coordinates = points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`);
  const dashes = style === "dashed" ? ' stroke-dasharray="5 4"' : "";
  return `<polyline class="${tone}"${dashes} points="${coordinates.join(" ")}"/>`;
}

export function drawArrow(from: Point, to: Point, tone: Tone): string {
  const direction = Math.atan2(to.y - from.y, to.x - from.x);
  const findBarb = (angle: number): Point => ({
    x: to.x - ARROWHEAD_PX * Math.cos(direction + angle),
    y: to.y - ARROWHEAD_PX * Math.sin(direction + angle),
  });
  return (
    drawLine([from, to], tone) +
    drawLine([findBarb(ARROWHEAD_RADIANS), to, findBarb(-ARROWHEAD_RADIANS)], tone)
  );
}

export function drawDot({ x, y }: Point, tone: Tone): string {
  return `<circle class="${tone}" cx="${x.toFixed(1)}" cy="${y.toFixed(1)}" r="4.5"/>`;
}

export function drawRing({ x, y }: Point, radiusPx: number, tone: Tone): string {
  const style = "fill: none; stroke: currentColor; stroke-width: 1.5";
  return `<circle class="${tone}" style="${style}" cx="${x.toFixed(1)}" cy="${y.toFixed(1)}" r="${radiusPx}"/>`;
}

export function drawArea(topLeft: Point, bottomRight: Point, tone: Tone): string {
  const size = `width="${(bottomRight.x - topLeft.x).toFixed(1)}" height="${(bottomRight.y - topLeft.y).toFixed(1)}"`;
  return `<rect class="area ${tone}" x="${topLeft.x.toFixed(1)}" y="${topLeft.y.toFixed(1)}" ${size}/>`;
}
