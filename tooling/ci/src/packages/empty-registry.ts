import { once } from "node:events";
import { createServer } from "node:http";

/**
 * Starts a registry without packages, and returns an `.npmrc` that selects it for our scope. Our packages must
 * never come from a real registry, because it has at best an older version.
 */
export async function startEmptyRegistry(): Promise<string> {
  const server = createServer((_, response) => response.writeHead(404).end());
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("The empty registry has no port.");
  return `@gossip-glomers:registry=http://127.0.0.1:${address.port}/\n`;
}
