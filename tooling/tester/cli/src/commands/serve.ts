/** `glomers serve`: lists the runs of a store in a browser. */

import { existsSync } from "node:fs";
import { BlockList, isIP, isIPv6 } from "node:net";
import { resolve } from "node:path";
import { textOption } from "@gossip-glomers/engine";
import { LOOPBACK_HOSTS, portOption, serveUntilAborted, toUrlHost } from "../serve/http.ts";
import { defineCommand } from "../terminal/command.ts";
import type { Context } from "../terminal/context.ts";
import { type ExitCode, exitCode } from "../terminal/exit-code.ts";

export interface ServeOptions {
  /** Relative to the working directory. */
  readonly store: string;
  readonly host: string;
  readonly port: number;
}

export const serve = defineCommand({
  description: "Lists the stored runs, including those in progress, with links to their reports.",
  operands: [["[store]", "folder that contains the runs", "store"]],
  options: {
    host: textOption(
      "--host <address>",
      "address to listen on; a public address lets other machines read the runs",
      "127.0.0.1",
    ),
    port: portOption("8080"),
  },
  read: ({ operands: [store = ""], values }): ServeOptions => ({ store, ...values }),
  run: serveCommand,
});

const loopback = new BlockList();
loopback.addSubnet("127.0.0.0", 8);
loopback.addAddress("::1", "ipv6");

/** @throws {OptionError} if the port is in use, or the host is not an address of this machine */
export async function serveCommand(
  { store, host: hostOption, port }: ServeOptions,
  { output, directory, interruption }: Pick<Context, "output" | "directory" | "interruption">,
): Promise<ExitCode> {
  // Strip the brackets from an IPv6 address that was copied from a URL, because `listen` rejects them.
  const host = hostOption.replace(/^\[(.*)\]$/, "$1");
  const path = resolve(directory, store);
  // On a public address, allow any host name, because we cannot know which names other machines use.
  const allowedHosts = isLoopback(host) ? new Set([...LOOPBACK_HOSTS, toUrlHost(host)]) : null;
  // Import lazily, because Node's HTTP server is slow to load and most commands do not need it.
  const { createStoreServer } = await import("../serve/server.ts");
  const server = createStoreServer({ store: path, displayName: store, allowedHosts });
  await serveUntilAborted(interruption.signal, server, host, port, (url) => {
    const remark = existsSync(path) ? "" : ", a folder that does not exist yet";
    output.print(`${url} shows the runs in ${store}${remark}. Press Ctrl-C to stop.`);
  });
  return exitCode.valid;
}

function isLoopback(host: string): boolean {
  if (isIP(host) === 0) return host.toLowerCase() === "localhost";
  return loopback.check(host, isIPv6(host) ? "ipv6" : "ipv4");
}
