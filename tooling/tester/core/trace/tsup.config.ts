import { library } from "@gossip-glomers/config/tsup";
import { defineConfig } from "tsup";

export default defineConfig(
  library({
    index: "src/index.ts",
    "file-system": "src/file-system.ts",
    "service-requests": "src/service-requests.ts",
    store: "src/store.ts",
  }),
);
