/** The same as `chatter-server.mjs`, but each node also writes to its disk when it starts. */
import { appendFileSync } from "node:fs";

export { createServer, options, server } from "./chatter-server.mjs";

appendFileSync(`${process.env.GLOMERS_DATA_DIR}/starts`, "started\n");
