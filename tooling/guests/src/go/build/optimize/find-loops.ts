/**
 * Arranges a control flow graph in a weak topological order (Bourdoncle 1993): a nesting of loops in which
 * every edge goes forward, or to the head of a loop that contains its source.
 */

/** A basic block, or a loop. A loop's first element is its head, and is a basic block. */
export type Element = number | readonly Element[];

/**
 * Arranges all basic blocks, even if they are unreachable from block 0.
 * @param successors - each block's successors
 */
export function findLoops(successors: readonly (readonly number[])[]): Element[] {
  return arrange([...successors.keys()], successors);
}

export function listBlocks(element: Element): number[] {
  return typeof element === "number" ? [element] : element.flatMap(listBlocks);
}

function arrange(blocks: readonly number[], successors: readonly (readonly number[])[]): Element[] {
  return findComponents(blocks, successors).map(([head = 0, ...body]) => {
    if (body.length === 0 && !successors[head]?.includes(head)) return head;
    return [head, ...arrange(body, successors)];
  });
}

/**
 * Tarjan's algorithm, on the subgraph of `blocks`. Returns the strongly connected components in topological
 * order, each with its blocks in the order of their discovery.
 */
function findComponents(blocks: readonly number[], successors: readonly (readonly number[])[]): number[][] {
  const unvisited = new Set(blocks);
  const stack: number[] = [];
  const stackPositions = new Map<number, number>();
  const components: number[][] = [];

  /** Returns the lowest position on the stack that is reachable from the block. */
  const visit = (block: number): number => {
    if (!unvisited.delete(block)) return stackPositions.get(block) ?? Number.POSITIVE_INFINITY;
    const position = stack.push(block) - 1;
    stackPositions.set(block, position);
    let lowest = position;
    for (const successor of successors[block] ?? []) lowest = Math.min(lowest, visit(successor));
    if (lowest < position) return lowest;
    const component = stack.splice(position);
    for (const member of component) stackPositions.delete(member);
    components.push(component);
    return Number.POSITIVE_INFINITY;
  };

  for (const block of blocks) visit(block);
  return components.reverse();
}
