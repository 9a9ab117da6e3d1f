import { closeSync, openSync, readSync, writeSync } from "node:fs";
import { join } from "node:path";
import { parseReply, type Reply } from "./protocol.ts";

const NEWLINE = 0x0a;

/** All channels of a thread share this, because only one of them is read at a time. */
let received = Buffer.alloc(1 << 16);

/** A pair of FIFOs. The pipes of `spawn` cannot be read synchronously, and an event of the clock cannot wait otherwise. */
export class Channel {
  readonly #requests: number;
  readonly #replies: number;

  /** Blocks until the other side has opened the FIFOs. */
  constructor(folder: string) {
    this.#requests = openSync(join(folder, "requests"), "w");
    this.#replies = openSync(join(folder, "replies"), "r");
  }

  /** Returns the reply to a request, or null if the other side has ended. */
  exchange(head: string, payload: Uint8Array): Reply | null {
    const bytes = Buffer.concat([Buffer.from(`${head} ${payload.length}\n`), payload]);
    for (let sent = 0; sent < bytes.length; ) sent += writeSync(this.#requests, bytes, sent);
    let length = 0;
    do {
      if (length === received.length) received = Buffer.concat([received, received]);
      const count = readSync(this.#replies, received, length, received.length - length, null);
      if (count === 0) return null;
      length += count;
    } while (received[length - 1] !== NEWLINE);
    return parseReply(received.toString("latin1", 0, length));
  }

  /** The other side exits when its requests end. */
  close(): void {
    closeSync(this.#requests);
    closeSync(this.#replies);
  }
}
