/** An echo node that omits the second argument of `runNode`, as untyped JavaScript can. */
import { echo, type Node } from "@gossip-glomers/protocol";
import { runNode } from "@gossip-glomers/protocol/stdio";

// @ts-expect-error: the type requires a second argument.
runNode((node: Node) => node.serve(echo, { echo: ({ echo }) => ({ echo }) }));
