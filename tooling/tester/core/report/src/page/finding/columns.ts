/** Places the lifelines of a sequence diagram. All lengths are in CSS pixels. */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import type { Partition } from "../../page-data.ts";

export interface Column {
  readonly name: string;
  readonly x: number;
}

export interface Columns {
  readonly columns: readonly Column[];
  /** The centres of the hatched walls between the sides of a partition. */
  readonly wallXs: readonly number[];
}

export const WALL_WIDTH = 50;
/** The extra distance between two lifelines that have a wall between them. */
const WALL_SPACING = 54;
/**
 * The minimum distance between lifelines. We go below it only if the diagram fits none of `availableWidths`.
 */
const MIN_COLUMN_SPACING = 48;

function preferredSpacing(columnCount: number): number {
  if (columnCount <= 3) return 128;
  return columnCount <= 6 ? 78 : 60;
}

/**
 * @param groups - see `groupBySide`
 * @param availableWidths - the widths to try, in order of preference. Each limits the distance from the first
 * lifeline to the last.
 */
export function layOutColumns(
  groups: readonly (readonly string[])[],
  left: number,
  availableWidths: readonly number[],
): Columns {
  const columnCount = groups.flat().length;
  const wallCount = Math.max(groups.length - 1, 0);
  const gapCount = Math.max(columnCount - 1, 1);
  const spacings = availableWidths.map((width) => (width - wallCount * WALL_SPACING) / gapCount);
  const maxSpacing = spacings.find((spacing) => spacing >= MIN_COLUMN_SPACING) ?? Math.min(...spacings);
  const spacing = Math.min(preferredSpacing(columnCount), maxSpacing);

  const columns: Column[] = [];
  const wallXs: number[] = [];
  for (const [wallsBefore, names] of groups.entries()) {
    for (const [indexInGroup, name] of names.entries()) {
      const x = left + columns.length * spacing + wallsBefore * WALL_SPACING;
      if (wallsBefore > 0 && indexInGroup === 0) wallXs.push(x - (spacing + WALL_SPACING) / 2);
      columns.push({ name, x });
    }
  }
  return { columns, wallXs };
}

/**
 * Groups the nodes that occur in the steps by their side of the partition. The side of the first step comes
 * first. Services are never partitioned, and join the last group.
 */
export function groupBySide(
  steps: readonly StoryStep[],
  allNodes: readonly string[],
  partition: Partition | null,
): readonly (readonly string[])[] {
  const names = new Set(steps.flatMap(({ node, to, gives = [] }) => [node, to, ...gives]));
  const nodes = allNodes.filter((node) => names.has(node));
  const services = [...names].filter((name) => name !== undefined).filter((name) => !allNodes.includes(name));

  const sides = partition?.sides ?? [];
  const groups = sides.map((side) => nodes.filter((node) => side.includes(node)));
  groups.push(nodes.filter((node) => !sides.some((side) => side.includes(node))));
  const rank = (group: readonly string[]): number => (group.includes(steps[0]?.node ?? "") ? 0 : 1);
  const ordered = groups.filter((group) => group.length > 0).sort((a, b) => rank(a) - rank(b));
  return [...ordered.slice(0, -1), [...(ordered.at(-1) ?? []), ...services]];
}

/**
 * Returns the partition that dropped a message in `steps`. Falls back to a partition that begins in one of
 * the steps.
 */
export function findRelevantPartition(
  steps: readonly StoryStep[],
  partitions: readonly Partition[],
): Partition | null {
  const findActive = ({ at }: StoryStep): readonly Partition[] =>
    partitions.filter(({ from, to, sides }) => sides.length > 1 && from <= at && at <= to);
  const drops = steps.filter(({ role }) => role === "lost");
  // The drop that caused the failure takes precedence.
  for (const drop of [...drops.filter(({ isRootCause }) => isRootCause), ...drops]) {
    const { node = "", to = "" } = drop;
    const separating = findActive(drop).find(
      ({ sides }) => !sides.some((side) => side.includes(node) && side.includes(to)),
    );
    if (separating !== undefined) return separating;
  }
  return steps.filter(({ role }) => role === "cut").flatMap(findActive)[0] ?? null;
}
