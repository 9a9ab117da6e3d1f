/** Generates runs of nodes that send each value to each peer only once, in a message format that the test chooses. */
import { randomFrom, Script } from "@gossip-glomers/checkers/testing";
import { type Run, runOfEvents, type SendEvent } from "@gossip-glomers/trace";

/** The facts that a sender may put into a message. */
interface Gossip {
  readonly src: string;
  /** The values that the sender has not yet sent to this peer. */
  readonly delta: readonly number[];
  /** All values of the sender, in the order in which it received them. */
  readonly log: readonly number[];
  /** Counts the messages on this link, from 1. */
  readonly seq: number;
}

export type MessageFormat = (gossip: Gossip) => SendEvent["body"];

export interface GossipRun {
  readonly run: Run;
  /** The ground truth: the values that each message between nodes carries. */
  readonly valuesByMessageId: ReadonlyMap<number, readonly number[]>;
}

interface Link {
  readonly sentValues: Set<number>;
  messageCount: number;
}

const NODES = ["n0", "n1", "n2", "n3"];
const VALUE_COUNT = 40;
const ADD_INTERVAL_MS = 100;
const GOSSIP_ROUNDS_PER_ADD = 6;
const LOSS_PROBABILITY = 0.2;

const WRITER_PROCESS = 0;
const READER_PROCESS = 9;

export function generateLossyGossip(format: MessageFormat, seed: number): GossipRun {
  const random = randomFrom(seed);
  const pickNode = () => NODES[Math.floor(random() * NODES.length)] ?? "n0";
  const script = new Script();
  const sets = new Map(NODES.map((node) => [node, new Set<number>()]));
  const links = new Map<string, Link>();
  const valuesByMessageId = new Map<number, readonly number[]>();

  const read = (at: number, node: string) => {
    const value = [...(sets.get(node) ?? [])];
    script.operation(at, READER_PROCESS, node, "read", null, { at: at + 1, type: "ok", value });
  };

  const gossip = (at: number, src: string, dest: string) => {
    const link = links.get(`${src} ${dest}`) ?? { sentValues: new Set(), messageCount: 0 };
    links.set(`${src} ${dest}`, link);
    const log = [...(sets.get(src) ?? [])];
    const delta = log.filter((value) => !link.sentValues.has(value));
    if (src === dest || delta.length === 0) return;

    link.messageCount++;
    for (const value of delta) link.sentValues.add(value);
    const body = format({ src, delta, log, seq: link.messageCount });
    if (random() < LOSS_PROBABILITY) {
      const id = script.lost(at, src, dest, body);
      script.drop(at, id);
      valuesByMessageId.set(id, delta);
    } else {
      valuesByMessageId.set(script.message(at, src, dest, body), delta);
      for (const value of delta) sets.get(dest)?.add(value);
    }
  };

  const origins = Array.from({ length: VALUE_COUNT }, pickNode);
  for (const [value, origin] of origins.entries()) {
    const at = value * ADD_INTERVAL_MS;
    script.operation(at, WRITER_PROCESS, origin, "broadcast", value, { at: at + 1, type: "ok" });
    sets.get(origin)?.add(value);
    for (let round = 1; round <= GOSSIP_ROUNDS_PER_ADD; round++)
      gossip(at + round * 10, pickNode(), pickNode());
    read(at + 90, pickNode());
  }
  for (const node of NODES) read(VALUE_COUNT * ADD_INTERVAL_MS, node);
  return { run: runOfEvents(script.events), valuesByMessageId };
}
