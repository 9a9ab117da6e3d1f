/** The log's only message. `link.ts` shows an example. */
import type { BacklogHeader } from "./backlog.ts";
import type { Packet } from "./link.ts";
import type { Header } from "./peer.ts";

export type Gossip<T> = Omit<Header, "known"> & BacklogHeader & Packet<T>;
