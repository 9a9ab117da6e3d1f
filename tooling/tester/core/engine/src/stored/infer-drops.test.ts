import type { Datum, DropEvent, Operation, SendEvent, TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { inferDrops, omitPossiblyQueued } from "./infer-drops.ts";

function act(time: number, f: string, value: Datum): Operation {
  return { index: time, time, process: "nemesis", type: "info", f, value };
}

const HISTORY = [
  act(10, "start-partition", null),
  act(20, "start-partition", ["isolated", new Map([["n0", new Set(["n1"])]])]),
  act(30, "stop-partition", null),
  act(40, "stop-partition", "network-healed"),
];

// A message's id is the time at which it was sent.
test.each([
  { when: "while the nemesis cuts the link", sent: [15], received: [], dropped: [15] },
  { when: "while the nemesis heals the link", sent: [35], received: [], dropped: [35] },
  { when: "before the cut, to a node that reads on", sent: [5, 50], received: [50], dropped: [5] },
  { when: "to a node that stopped reading before the cut", sent: [1, 5, 25], received: [1], dropped: [] },
  { when: "after the heal", sent: [45, 50], received: [50], dropped: [] },
])("undelivered messages sent $when: $dropped were dropped", ({ sent, received, dropped }) => {
  const messages = sent.map(
    (at): SendEvent => ({ kind: "send", at, id: at, src: "n1", dest: "n0", body: {} }),
  );
  expect(inferDrops(HISTORY, messages, new Set(received)).map(({ id }) => id)).toEqual(dropped);
});

test("a message is not called dropped if the run ended sooner than another took to arrive", () => {
  const events: TraceEvent[] = [
    { kind: "send", at: 80, id: 80, src: "n2", dest: "n0", body: {} },
    { kind: "recv", at: 100, id: 80 },
  ];
  const drops = [70, 90].map((at): DropEvent => ({ kind: "drop", at, id: at, reason: "partition" }));
  expect(omitPossiblyQueued(drops, events).map(({ id }) => id)).toEqual([70]);
});
