/** Copies the files that the CLI reads at run time into `dist`. */

import { copyFileSync } from "node:fs";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";

const GUESTS = "node_modules/@gossip-glomers/host/dist";

copyFolder(TEMPLATES_DIRECTORY, "dist/templates");
copyFolder(`${GUESTS}/go/instrumenter`, "dist/instrumenter");
copyFolder(`${GUESTS}/python/runner`, "dist/runner");
copyFolder(`${GUESTS}/rust/shim`, "dist/shim");
copyFileSync("src/program/find/config/glomers.schema.json", "dist/glomers.schema.json");
