/**
 * Attaches Maelstrom's services to the network. As in Maelstrom, they exist in every run. Their messages have
 * the same latency as those between nodes, but partitions never affect them.
 *
 * `kv-client/testing` has a second implementation, which is published, uses JavaScript numbers and needs no
 * simulator. This one keeps numbers exact and words its errors as Maelstrom does. kv-client's
 * `agreement.test.ts` compares the two.
 */
import { isExactRecord, printExactJson, withField } from "@gossip-glomers/history";
import type { ServiceName } from "@gossip-glomers/protocol";
import { type SimulatedNetwork, UnknownAddressError } from "../network/simulated-network.ts";
import type { Random } from "../random/random.ts";
import type { SeqKvPolicy } from "../vocabulary.ts";
import {
  createLinKv,
  createLinTso,
  createLwwKv,
  createSeqKv,
  type RandomInteger,
  type Service,
} from "./services.ts";

export interface ServiceOptions {
  readonly network: SimulatedNetwork;
  /** The parent of each service's random stream. */
  readonly random: Random;
  /** The past state from which seq-kv answers. Defaults to `clamped`. */
  readonly lostStates?: SeqKvPolicy;
  /** Called for each request that gets no reply, because it is invalid or its sender is gone. */
  readonly warn: (service: ServiceName, line: string) => void;
}

/** Attaches all services. Call this before starting the nodes, which may use them immediately. */
export function attachServices(options: ServiceOptions): void {
  const { lostStates = "clamped" } = options;
  attachService("lin-kv", createLinKv, options);
  attachService("seq-kv", (randomInteger) => createSeqKv(randomInteger, lostStates), options);
  attachService("lww-kv", createLwwKv, options);
  attachService("lin-tso", createLinTso, options);
}

/** Attaches one service. As in Maelstrom, a request of unknown type has no effect and gets no reply. */
function attachService(
  name: ServiceName,
  createService: (randomInteger: RandomInteger) => Service,
  { network, random, warn }: ServiceOptions,
): void {
  const stream = random.split(name);
  const service = createService((bound) => stream.integer(bound));
  network.attach(name, ({ src, body }) => {
    try {
      if (!isExactRecord(body)) throw new TypeError("its body is no object; send one with a type");
      const reply = withField(service(src, body), "in_reply_to", body.msg_id ?? null);
      network.send({ src: name, dest: src, body: reply });
    } catch (error) {
      warn(name, `did not answer ${printExactJson(body)} of ${src}: ${describeError(error)}`);
    }
  });
}

function describeError(error: unknown): string {
  if (error instanceof UnknownAddressError) return "it is no longer there";
  return error instanceof Error ? error.message : String(error);
}
