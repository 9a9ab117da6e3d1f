import { library } from "@gossip-glomers/config/tsup";
import { defineConfig } from "tsup";

export default defineConfig(
  library({
    index: "src/index.ts",
    install: "src/install/install.ts",
    log: "src/run-store/log.ts",
    release: "src/release.ts",
  }),
);
