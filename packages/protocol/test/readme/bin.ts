#!/usr/bin/env node
// bin.ts
import "@gossip-glomers/protocol/console-to-stderr";
import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runServer(server);
