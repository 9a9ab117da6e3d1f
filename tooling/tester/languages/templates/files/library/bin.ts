#!/usr/bin/env node
/** Runs the server on stdin and stdout: for real time with --bin, and for Maelstrom. */
// Stdout is only for messages. This import comes first, because any later one may call console.log as it loads.
import "@gossip-glomers/protocol/console-to-stderr";
import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runServer(server);
