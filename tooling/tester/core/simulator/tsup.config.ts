import { library } from "@gossip-glomers/config/tsup";
import { defineConfig } from "tsup";

export default defineConfig(
  library({
    index: "src/index.ts",
    node: "src/node.ts",
    host: "src/host.ts",
    vocabulary: "src/vocabulary.ts",
    workloads: "src/workloads.ts",
  }),
);
