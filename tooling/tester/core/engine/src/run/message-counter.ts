import { involvesClient, type TraceEvent, type TraceSink } from "@gossip-glomers/trace";

/**
 * Counts server messages and client operations until the final operations begin. The official figures may
 * exclude later messages.
 */
export class MessageCounter implements TraceSink {
  messages = 0;
  operations = 0;
  #hasEnded = false;

  write(event: TraceEvent): void {
    if (this.#hasEnded) return;
    if (event.kind === "send" && !involvesClient(event)) this.messages += 1;
    if (event.kind !== "op" || event.op.type !== "invoke" || event.op.process === "nemesis") return;
    this.operations += 1;
    this.#hasEnded = event.op.final === true;
  }
}
