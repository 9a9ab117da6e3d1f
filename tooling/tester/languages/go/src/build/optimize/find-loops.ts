/**
 * Sorts a control flow graph into nested loops, known as a weak topological order (Bourdoncle 1993). In this
 * order, every edge either goes forward or jumps back to the head of an enclosing loop.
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
 * Finds the strongly connected components among `blocks` with Tarjan's algorithm. The components are in
 * topological order. Within a component, blocks are in discovery order.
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
