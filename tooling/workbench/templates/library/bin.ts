#!/usr/bin/env node
/** Runs the server on stdin and stdout: for real time with --bin, and for Maelstrom. */
import { runNode } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runNode(server);
