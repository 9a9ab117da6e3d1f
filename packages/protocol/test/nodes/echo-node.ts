/** The smallest echo node that uses `runServer`, for tests and benchmarks. */
import { echo } from "@gossip-glomers/protocol";
import { runServer } from "@gossip-glomers/protocol/stdio";

runServer((node) => node.serve(echo, { echo: ({ echo }) => ({ echo }) }));
