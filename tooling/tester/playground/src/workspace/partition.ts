/**
 * Converts between the option `--at '2-6s cut n0 n3'` and the set of cut links that the page draws and edits.
 */

export interface Interval {
  /** Seconds since the start of the run. */
  readonly from: number;
  readonly to: number;
}

/** During the interval, the links drop all messages in both directions. */
export interface Partition extends Interval {
  /** Keys from `getLinkKey`. */
  readonly links: readonly string[];
}

/** Identifies the undirected link between two nodes: `n2 n10`, in numeric order. */
export function getLinkKey(a: string, b: string): string {
  const isOrdered = a.length === b.length ? a < b : a.length < b.length;
  return isOrdered ? `${a} ${b}` : `${b} ${a}`;
}

/** Flips each link in `toggled`: an intact link is cut, and a cut link is healed. */
export function toggleLinks(cutLinks: readonly string[], toggled: readonly string[]): readonly string[] {
  const stillCut = cutLinks.filter((link) => !toggled.includes(link));
  const newlyCut = toggled.filter((link) => !cutLinks.includes(link));
  return [...stillCut, ...newlyCut];
}

/** Moves a node to the other side of the partition, by toggling all of its links. */
export function moveToOtherSide(
  cutLinks: readonly string[],
  node: string,
  nodes: readonly string[],
): readonly string[] {
  return toggleLinks(cutLinks, listCrossingLinks([node], nodes));
}

/** Lists the links between one side and all other nodes. */
export function listCrossingLinks(side: readonly string[], nodes: readonly string[]): readonly string[] {
  const otherSide = nodes.filter((node) => !side.includes(node));
  return side.flatMap((node) => otherSide.map((other) => getLinkKey(node, other)));
}

const CUT_PATTERN = /^([\d.]+)-([\d.]+)s cut (.+)$/;

/** Parses the value of `--at`. Returns null for a fault that cannot be drawn, such as a one-way cut. */
export function parsePartition(script: string, nodes: readonly string[]): Partition | null {
  const [, from, to, targetList = ""] = CUT_PATTERN.exec(script) ?? [];
  if (from === undefined || to === undefined) return null;
  const targets = targetList.split(" ");
  const side = targets.filter((target) => nodes.includes(target));
  const links = new Set(listCrossingLinks(side, nodes));
  for (const target of targets) {
    if (side.includes(target)) continue;
    const [src, dest] = target.split("->");
    if (src === undefined || dest === undefined || !targets.includes(`${dest}->${src}`)) return null;
    links.add(getLinkKey(src, dest));
  }
  return { from: Number(from), to: Number(to), links: [...links] };
}

/** Formats the value of `--at`. It names the smaller side if there are two sides, and otherwise each link. */
export function formatPartition({ from, to, links }: Partition, nodes: readonly string[]): string {
  const targets = findSmallerSide(links, nodes) ?? links.flatMap(formatBothDirections);
  return `${from}-${to}s cut ${targets.join(" ")}`;
}

function formatBothDirections(link: string): readonly string[] {
  const [a, b] = link.split(" ");
  return [`${a}->${b}`, `${b}->${a}`];
}

/** Returns null unless the cut links are exactly those between two groups of nodes. */
function findSmallerSide(cutLinks: readonly string[], nodes: readonly string[]): readonly string[] | null {
  const [firstNode = ""] = nodes;
  const farSide = nodes.filter((node) => cutLinks.includes(getLinkKey(firstNode, node)));
  const nearSide = nodes.filter((node) => !farSide.includes(node));
  const crossing = listCrossingLinks(nearSide, nodes);
  const isExactCut = crossing.length === cutLinks.length && crossing.every((link) => cutLinks.includes(link));
  if (farSide.length === 0 || !isExactCut) return null;
  return nearSide.length < farSide.length ? nearSide : farSide;
}
