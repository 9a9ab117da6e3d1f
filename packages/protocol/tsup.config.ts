import { library } from "@gossip-glomers/config/tsup";
import { defineConfig } from "tsup";

export default defineConfig({
  ...library({
    index: "src/index.ts",
    "gossip/index": "src/gossip/index.ts",
    "reference/index": "src/reference/index.ts",
    "services/index": "src/services/index.ts",
    "stdio/console-to-stderr": "src/stdio/console-to-stderr.ts",
    "stdio/index": "src/stdio/index.ts",
    "testing/index": "src/testing/index.ts",
    "topology/index": "src/topology/index.ts",
  }),
  // scripts/generate.ts runs first, and has already cleaned and filled dist/schema.
  clean: ["!schema/**"],
});
