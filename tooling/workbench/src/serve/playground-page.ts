import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { OptionError } from "@gossip-glomers/engine";

/**
 * The page is added when the CLI is packed, or assembled into `glomers`. In a clone, users may also run the
 * workbench's own build, which then serves the assembled page.
 */
const PAGE_PATHS = ["playground.html.br", "../../glomers/dist/playground.html.br"];

/** Returns the playground, compressed with Brotli. */
export function readPlaygroundPage(installDirectory: string): Buffer<ArrayBuffer> {
  const path = PAGE_PATHS.map((page) => join(installDirectory, page)).find(existsSync);
  if (path === undefined) {
    throw new OptionError("the playground is not built. In the clone's root, run: npx -y pnpm@12 build");
  }
  return readFileSync(path);
}
