/** An echo node that calls `runNode` as a program in JavaScript may. */
import { echo, type Node } from "@gossip-glomers/protocol";
import { runNode } from "@gossip-glomers/protocol/stdio";

// @ts-expect-error: the type requires a second argument.
runNode((node: Node) => node.serve(echo, { echo: ({ echo }) => ({ echo }) }));
