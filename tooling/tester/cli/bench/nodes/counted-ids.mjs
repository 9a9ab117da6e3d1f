/** A process that numbers its IDs from 0, like every other node of its cluster. */
import { runServer } from "@gossip-glomers/protocol/stdio";
import { createServer } from "./unreplicated.mjs";

runServer(createServer({ workload: "unique-ids", silence: 0, noise: 0 }));
