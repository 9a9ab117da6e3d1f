import { existsSync } from "node:fs";
import { getOrAdd } from "@gossip-glomers/history";
import { ForkServer, type ServerCommand } from "./fork-server.ts";
import { Keeper } from "./keeper.ts";

/** The fork servers of one program in one thread. They serve run after run, until a process is lost. */
export class ServerPool {
  readonly #servers = new Map<string, ForkServer>();
  #keeper: Keeper | null = null;

  /** Returns the server with this name, and starts it if there is none. */
  get(name: string, describeCommand: () => ServerCommand): ForkServer {
    if (this.#keeper?.isClosed === true) this.close();
    this.#keeper ??= new Keeper();
    const keeper = this.#keeper;
    return getOrAdd(this.#servers, name, () => new ForkServer(keeper, describeCommand()));
  }

  /** Whether nobody has killed a server, or cleaned up their folder, as may happen while a watch waits. */
  isIntact(): boolean {
    if (this.#keeper === null) return true;
    return (
      existsSync(this.#keeper.folder) && [...this.#servers.values()].every((server) => !server.hasEnded())
    );
  }

  close(): void {
    this.#keeper?.close();
    this.#keeper = null;
    for (const server of this.#servers.values()) server.close();
    this.#servers.clear();
  }
}
