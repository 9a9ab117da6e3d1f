/** Runs a node as a real process, which runs only while the simulator waits for it. */
import type { Nanoseconds } from "@gossip-glomers/history";
import type { Scheduled } from "@gossip-glomers/simulator/host";
import { Utf8Stream } from "../go/run/utf8-stream.ts";
import type { Chunk, Guest, GuestSystem } from "../host/guest.ts";
import type { Channel } from "./channel.ts";
import type { ProcessInstrumentation } from "./instrumentation.ts";
import { type Effect, type Reply, readNumber, readString } from "./protocol.ts";

const NO_PAYLOAD = new Uint8Array();

export class ProcessGuest implements Guest {
  readonly #system: GuestSystem;
  readonly #channel: Channel;
  readonly #instrumentation: ProcessInstrumentation;
  readonly #stdout = new Utf8Stream();
  readonly #stderr = new Utf8Stream();
  #timer: { readonly at: Nanoseconds; readonly scheduled: Scheduled } | null = null;

  constructor(system: GuestSystem, channel: Channel, instrumentation: ProcessInstrumentation) {
    this.#system = system;
    this.#channel = channel;
    this.#instrumentation = instrumentation;
  }

  start(): void {
    this.input({ text: "", messages: [] });
  }

  input({ text, messages }: Chunk): void {
    const system = this.#system;
    const pause = this.#instrumentation.beginTurn(messages);
    const now = system.readClock();
    const [wallMs, wallNs] = system.toWallTime(now);
    const head = `turn ${now} ${wallMs} ${Math.round(wallNs)} ${pause?.steps ?? -1} ${pause?.pauseMs ?? 0}`;
    const { wakeAt } = this.#run(head, Buffer.from(text));
    if (wakeAt === this.#timer?.at) return;
    this.#timer?.scheduled.cancel();
    const fire = (): void => {
      this.#timer = null;
      this.start();
    };
    this.#timer =
      wakeAt === null ? null : { at: wakeAt, scheduled: system.setTimer(Math.max(1, wakeAt - now), fire) };
  }

  inspect(): void {
    this.#run(`inspect ${Math.ceil(this.#system.now())}`, NO_PAYLOAD);
  }

  dispose(): void {
    this.#channel.close();
  }

  #run(head: string, payload: Uint8Array): Reply {
    const reply = this.#channel.exchange(head, payload) ?? this.#system.abortRun("has lost its process");
    for (const effect of reply.effects) {
      if (effect[0] === "ask") return this.#run("answer", this.#instrumentation.answer(effect));
      this.#apply(effect);
    }
    return reply;
  }

  #apply(effect: Effect): void {
    const system = this.#system;
    switch (effect[0]) {
      case "out":
        system.writeStdout(this.#stdout.decode(readBytes(effect)), this.#instrumentation.locate(effect));
        break;
      case "err":
        system.writeStderr(this.#stderr.decode(readBytes(effect)));
        break;
      case "exit":
        system.exit(readNumber(effect, 1));
        break;
      case "unsupported":
        system.abortUnsupported(`${readString(effect, 1)}.`, "Run the program in real time, with --bin.");
        break;
      case "stuck":
        system.abortRun(readString(effect, 1));
        break;
      default:
        this.#instrumentation.apply(effect);
    }
  }
}

function readBytes(effect: Effect): Uint8Array {
  return Buffer.from(readString(effect, 1), "latin1");
}
