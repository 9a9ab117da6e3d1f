/**
 * One end of a synchronous channel between two threads that take turns: while one runs, the other is blocked.
 * Since only one runs at a time, the operating system's scheduler has no influence on a run.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";

/** Can be sent to another thread, if `port` is transferred. */
export interface ChannelEnd {
  readonly port: MessagePort;
  /** `incoming` counts the messages sent to this end. `outgoing` counts the messages sent from it. */
  readonly incoming: Int32Array;
  readonly outgoing: Int32Array;
}

export function createChannelEnds(): readonly [ChannelEnd, ChannelEnd] {
  const { port1, port2 } = new MessageChannel();
  const first = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const second = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  return [
    { port: port1, incoming: first, outgoing: second },
    { port: port2, incoming: second, outgoing: first },
  ];
}

export class LockstepChannel<Outgoing, Incoming> {
  readonly #end: ChannelEnd;
  #receivedCount = 0;

  constructor(end: ChannelEnd) {
    this.#end = end;
  }

  /** Passes the turn to the other thread, and blocks until it comes back. */
  exchange(message: Outgoing): Incoming {
    this.#end.port.postMessage(message);
    Atomics.add(this.#end.outgoing, 0, 1);
    Atomics.notify(this.#end.outgoing, 0);
    return this.receive();
  }

  receive(): Incoming {
    const { incoming, port } = this.#end;
    while (Atomics.load(incoming, 0) === this.#receivedCount) Atomics.wait(incoming, 0, this.#receivedCount);
    this.#receivedCount += 1;
    return receiveMessageOnPort(port)?.message;
  }

  close(): void {
    this.#end.port.close();
  }
}
