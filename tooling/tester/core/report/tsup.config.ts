import { library } from "@gossip-glomers/config/tsup";
import { defineConfig } from "tsup";
import { buildAssets } from "./scripts/build-assets.ts";

// Only `html` is bundled here, because it embeds the page's scripts and styles. tsc compiles the rest
// file by file, so that the command line loads only the renderers that a command uses.
export default defineConfig(async () => ({
  ...library({ html: "src/html/index.ts" }),
  define: { BUILT_ASSETS: JSON.stringify(await buildAssets()) },
}));
