#!/usr/bin/env node
/** The executable for Maelstrom's `--bin`. */
import { runNode } from "@gossip-glomers/protocol/stdio";
import manifest from "../package.json" with { type: "json" };
import { createServer, options } from "./index.ts";

runNode((node, values) => createServer(values)(node), {
  name: "glomers-kafka",
  version: manifest.version,
  description: manifest.description,
  options,
});
