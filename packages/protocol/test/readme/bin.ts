#!/usr/bin/env node
// bin.ts
import { runServer } from "@gossip-glomers/protocol/stdio";
import { server } from "./server.ts";

runServer(server);
