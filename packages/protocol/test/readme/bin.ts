#!/usr/bin/env node
// bin.ts
import { runNode } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runNode(server);
