/** The storm limit in virtual time, with nodes that put a changing field in each request. */
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { explainStorm } from "@gossip-glomers/diagnostics";
import {
  type Envelope,
  milliseconds,
  Random,
  SimulatedNetwork,
  seconds,
  VirtualClock,
} from "@gossip-glomers/simulator";
import { bodyField, type ExactRecord, runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { StormLimit } from "./storm-limit.ts";

interface FakeNode {
  readonly index: number;
  /** Sends a request to the next node of the ring. */
  relay(hops: number, value: number, onReply?: () => void): void;
  callService(onReply: () => void): void;
  after(ms: number, callback: () => void): void;
  every(ms: number, callback: () => void): void;
  receiveClientRequest(): void;
}

/** Starts a node, and returns its handler for relayed requests. */
type Behaviour = (node: FakeNode) => (hops: number, value: number) => void;

type CreateFields = (sender: string, hops: number, now: number) => ExactRecord;

async function run(nodeCount: number, createFields: CreateFields, behaviour: Behaviour) {
  const clock = new VirtualClock();
  const limit = new StormLimit({ nodeCount, latencyMs: 1, isRealTime: false });
  const events: TraceEvent[] = [];
  function write(event: TraceEvent): void {
    events.push(event);
    limit.write(event);
  }
  const latency = { distribution: "constant", mean: 1 } as const;
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace: { write } });
  write({ kind: "op", at: 0, op: { index: 0, time: 0, type: "invoke", process: 0, f: "read", value: null } });

  const requests: { readonly hops: number; readonly onReply: () => void }[] = [];
  function call(src: string, dest: string, body: ExactRecord, hops = 0, onReply = () => {}): void {
    requests.push({ hops, onReply });
    network.send({ src, dest, body: { ...body, msg_id: requests.length - 1 } });
  }
  function serve(name: string, handle: (hops: number, value: number) => void = () => {}): void {
    const unread: Envelope[] = [];
    function read(message: Envelope): void {
      const id = bodyField(message, "msg_id");
      if (typeof id !== "number") {
        requests[Number(bodyField(message, "in_reply_to"))]?.onReply();
        return;
      }
      network.send({ src: name, dest: message.src, body: { type: "ok", in_reply_to: id } });
      if (bodyField(message, "type") === "relay")
        handle(requests[id]?.hops ?? 0, Number(bodyField(message, "value")));
    }
    // Like a program that reads chunks from stdin, the node handles the messages of one instant together.
    network.attach(name, (message) => {
      unread.push(message);
      if (!network.hasDueMessage(name)) unread.splice(0).forEach(read);
    });
  }
  function after(ms: number, callback: () => void): void {
    clock.schedule(clock.now() + milliseconds(ms), callback);
  }
  function every(ms: number, callback: () => void): void {
    after(ms, () => {
      callback();
      every(ms, callback);
    });
  }

  serve("lin-kv");
  serve("c0");
  for (let index = 0; index < nodeCount; index++) {
    const name = `n${index}`;
    const next = `n${(index + 1) % nodeCount}`;
    let handle = (_hops: number, _value: number): void => {};
    serve(name, (hops, value) => handle(hops, value));
    clock.schedule(0, () => {
      handle = behaviour({
        index,
        after,
        every,
        relay: (hops, value, onReply) =>
          call(name, next, { type: "relay", value, ...createFields(name, hops, clock.now()) }, hops, onReply),
        callService: (onReply) => call(name, "lin-kv", { type: "read" }, 0, onReply),
        receiveClientRequest: () => call("c0", name, { type: "add" }),
      });
    });
  }
  await clock.run(
    new Promise<void>((resolve) => {
      limit.signal.addEventListener("abort", () => resolve());
      clock.schedule(seconds(4), resolve);
    }),
  );
  write({ kind: "log", at: clock.now(), node: "n0", line: "the run ends" });
  limit.close();
  const cause = explainStorm(runOfEvents(events))[0]?.story.because ?? "";
  return { isStopped: limit.signal.aborted, isCalledLoop: cause.includes("forwarded in a loop") };
}

const forward: Behaviour = (node) => {
  node.relay(1, node.index);
  return (hops, value) => node.relay(hops + 1, value);
};

const storeAndForward: Behaviour = (node) => {
  node.relay(1, node.index);
  return (hops, value) => node.callService(() => node.relay(hops + 1, value));
};

const forwardWithHopLimit: Behaviour = (node) => {
  node.relay(1, node.index);
  return (hops, value) => {
    if (hops < 100) node.relay(hops + 1, value);
  };
};

const pollLock: Behaviour = (node) => {
  const poll = (attempt: number): void => node.relay(attempt, 0, () => poll(attempt + 1));
  // n1 starts one hop later, so that each node gets a poll and a reply at the same instant.
  node.after(node.index, () => poll(1));
  return () => {};
};

const sendHeartbeats: Behaviour = (node) => {
  let sequence = 0;
  node.every(1, () => node.relay(++sequence, 0));
  return () => {};
};

describe.each<[string, CreateFields]>([
  ["a count", (_sender, hops) => ({ hops })],
  ...includeIfNightly<[string, CreateFields]>(
    ["the sender's name", (origin) => ({ origin })],
    ["a timestamp", (_sender, _hops, now) => ({ now })],
  ),
])("with %s in each request,", (_, createFields) => {
  test.each([
    ["forward it for ever", forward],
    ["call a service before they forward it", storeAndForward],
  ])("nodes that %s are stopped for a loop", async (_, behaviour) => {
    expect(await run(3, createFields, behaviour)).toEqual({ isStopped: true, isCalledLoop: true });
  });

  test.each([
    ["forward it 100 times", forwardWithHopLimit],
    ["poll each other's locks", pollLock],
    ["send heartbeats at the pace of the latency", sendHeartbeats],
  ])("two nodes that %s go on", async (_, behaviour) => {
    expect(await run(2, createFields, behaviour)).toEqual({ isStopped: false, isCalledLoop: false });
  });
});

test("nodes that poll each other with equal requests go on, and are not said to forward", async () => {
  const pull: Behaviour = (node) => {
    const ask = (): void => node.relay(0, 0, ask);
    ask();
    return () => {};
  };
  expect(await run(3, () => ({}), pull)).toEqual({ isStopped: false, isCalledLoop: false });
});

test("a token may circulate while it collects the clients' requests", async () => {
  let total = 0;
  const passToken: Behaviour = (node) => {
    if (node.index === 0) node.relay(0, 0);
    node.every(100, () => {
      node.receiveClientRequest();
      total += 1;
    });
    return () => node.relay(total, 0);
  };
  expect(await run(3, (_sender, count) => ({ count }), passToken)).toMatchObject({ isStopped: false });
});

test("a single numbered token may circulate while the clients are idle", async () => {
  const passToken: Behaviour = (node) => {
    if (node.index === 0) node.relay(0, 0);
    return (hops) => node.relay(hops + 1, 0);
  };
  expect(await run(3, (_sender, count) => ({ count }), passToken)).toMatchObject({ isStopped: false });
});

describe("an exchange whose bodies never repeat", () => {
  const countHops: CreateFields = (_sender, hops) => ({ hops });

  /** Each node starts six walks. With their replies, three nodes then send 36 messages per millisecond. */
  function walk(startMs: number, lastHop: number): Behaviour {
    return (node) => {
      node.after(startMs, () => {
        for (let value = 0; value < 6; value++) node.relay(1, 10 * node.index + value);
      });
      return (hops, value) => {
        if (hops < lastHop) node.relay(hops + 1, value);
      };
    };
  }

  test("is no loop if it ends after 9,000 messages", async () => {
    expect(await run(3, countHops, walk(3_000, 256))).toEqual({ isStopped: false, isCalledLoop: false });
  });

  test.each([
    ["early in the run", 0],
    ["so late that the run ends first", 3_800],
  ])("is stopped if it is endless, and starts %s", async (_, startMs) => {
    const result = await run(3, countHops, walk(startMs, Number.POSITIVE_INFINITY));
    expect(result).toEqual({ isStopped: true, isCalledLoop: true });
  });

  test("gets no more time if its messages keep growing", async () => {
    const appendToPath: CreateFields = (sender, hops) => ({ path: sender.repeat(10 * hops) });
    expect(await run(3, appendToPath, walk(0, 256))).toMatchObject({ isStopped: true });
  });
});
