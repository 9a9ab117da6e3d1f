/** Copies the engine's published files into `dist/workload`: the types of the API, and the examples' sources. */
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { exampleNames } from "@gossip-glomers/engine/data";

const engine = "node_modules/@gossip-glomers/engine";

mkdirSync("dist/workload/examples", { recursive: true });
copyFileSync(`${engine}/dist/workloads/define/api.d.ts`, "dist/workload/api.d.ts");
for (const name of exampleNames) {
  const source = readFileSync(`${engine}/src/workloads/examples/${name}.ts`, "utf8");
  writeFileSync(
    `dist/workload/examples/${name}.ts`,
    source.replace("../define/index.ts", "glomers/workload"),
  );
}
