/** The smallest echo node that uses `runNode`, for tests and benchmarks. */
import { echo } from "@gossip-glomers/protocol";
import { runNode } from "@gossip-glomers/protocol/stdio";

runNode((node) => node.serve(echo, { echo: ({ echo }) => ({ echo }) }));
