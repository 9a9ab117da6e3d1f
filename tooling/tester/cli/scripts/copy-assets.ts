/** Copies the files that the CLI reads at run time into `dist`. */

import { copyFileSync } from "node:fs";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";

const PROGRAMS = "node_modules/@gossip-glomers/host/dist";

copyFolder(TEMPLATES_DIRECTORY, "dist/templates");
copyFolder(`${PROGRAMS}/go/instrumenter`, "dist/instrumenter");
copyFolder(`${PROGRAMS}/python/runner`, "dist/runner");
copyFolder(`${PROGRAMS}/rust/shim`, "dist/shim");
copyFileSync("src/program/find/config/glomers.schema.json", "dist/glomers.schema.json");
