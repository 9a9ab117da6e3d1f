// Holds since release a22059f72.
/** Functions that stand in for `runNode`, as in a user's test or wrapper. */
import type { Node, Options, ValuesOf } from "@gossip-glomers/protocol";
import { type Program, runNode } from "@gossip-glomers/protocol/stdio";

function runWithProgram<const O extends Options>(
  setup: (node: Node, values: ValuesOf<O>) => void,
  program: Program<O>,
): void {
  runNode(setup, program);
}

export const declared: typeof runNode = runWithProgram;
export const forwarding: typeof runNode = (...args) => runNode(...args);
export const renaming: typeof runNode = (setup, { name, ...rest }) =>
  runNode(setup, { ...rest, name: name.toUpperCase() });
