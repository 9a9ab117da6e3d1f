/** Copies the files that the CLI reads at run time into `dist`. */

import { copyFileSync } from "node:fs";
import { copyFolder } from "@gossip-glomers/config/stray-files";
import { TEMPLATES_DIRECTORY } from "@gossip-glomers/templates";

const PACKAGES = "node_modules/@gossip-glomers";

copyFolder(TEMPLATES_DIRECTORY, "dist/templates");
// These sources are compiled or interpreted on the user's machine.
copyFolder(`${PACKAGES}/go/src/instrumenter`, "dist/instrumenter");
copyFolder(`${PACKAGES}/python/src/runner`, "dist/runner");
copyFolder(`${PACKAGES}/rust/src/shim`, "dist/shim", (path) => !path.endsWith(".md"));
copyFileSync(`${PACKAGES}/programs/src/find/config/glomers.schema.json`, "dist/glomers.schema.json");
