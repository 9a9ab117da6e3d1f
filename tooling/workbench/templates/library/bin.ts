#!/usr/bin/env node
/** Runs the server on stdin and stdout: for real time with --bin, and for Maelstrom. */
import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runServer(server);
