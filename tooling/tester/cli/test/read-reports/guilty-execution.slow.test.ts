/** A line may run many times and do harm once. The listing must show that execution. */
import { expect, test } from "vitest";
import { runFixture, script } from "../utils/lines-of-a-lost-value.ts";
import { findFalseListings, parseListing } from "../utils/true-listing.ts";

/** Returns the code and the notes of the listed rows, one per line. */
async function listRows(source: string, args: readonly string[]): Promise<string> {
  const { code, out, directory } = await runFixture("merges.mjs", args, () => source);
  expect(code, out).toBe(1);
  expect(findFalseListings(out, directory.path), out).toEqual([]);
  return parseListing(out)
    .map(({ text }) => text)
    .join("\n");
}

const BROADCAST = `import { answer, ask, on, post, self } from "./wire.mjs";
const seen = new Set();
on.read = (request) => answer(request, { messages: [...seen] });
on.gossip = (request) => {
  for (const value of request.body.values) seen.add(value);
  answer(request);
};`;

test("the last peer's reply is listed if it moved a cursor past the lost value", async () => {
  const source = `${BROADCAST}
    const log = [];
    let cursor = 0;
    let end = 0;
    on.broadcast = (request) => {
      seen.add(request.body.message);
      log.push(request.body.message);
      answer(request);
    };
    setInterval(() => {
      if (cursor === log.length) return;
      end = log.length;
      let missing = self.peers.length;
      for (const peer of self.peers) {
        const reply = ask(peer, { type: "gossip", values: log.slice(cursor, end) });
        reply.then(() => {
          missing -= 1;
          if (missing === 0) {
            cursor = end;
          }
        }, () => {});
      }
    }, 50);`;
  const events = ["1.01s n1 broadcast 10", "1.22s n1 broadcast 20", "1.32-2s cut n0"];
  const rows = await listRows(source, [...script("broadcast", 3, ...events), "--latency", "100"]);
  expect(rows).toMatch(/→ n0 gossip \{"values":\[20\]\}[\s\S]*cursor = 2 \(was 1\)/);
  expect(rows).not.toContain("false, missing");
});

test("of many acknowledgements, the one that removed the lost value from the queue is listed", async () => {
  const source = `${BROADCAST}
    const pending = new Set();
    on.broadcast = (request) => {
      seen.add(request.body.message);
      pending.add(request.body.message);
      answer(request);
    };
    on.offer = ({ src, body }) => {
      seen.add(body.value);
      post(src, { type: "ack", value: body.value });
    };
    on.ack = ({ body }) => {
      pending.delete(body.value);
    };
    setInterval(() => {
      for (const value of pending) {
        for (const peer of self.peers) post(peer, { type: "offer", value });
      }
    }, 500);`;
  const writes = ["0.1s n1 broadcast 10", "1.1s n1 broadcast 20", "3.1s n1 broadcast 30"];
  const rows = await listRows(source, [
    ...script("broadcast", 3, "1-2s cut n0", ...writes),
    "--latency",
    "10",
  ]);
  expect(rows).toMatch(/^pending\.delete.* pending = \{\} \(was \{20\}\)/m);
});

test("a register's failed write is listed up to the error that its timeout sent", async () => {
  const source = `import { answer, on, post } from "./wire.mjs";
    const store = new Map();
    on.write = (request) => {
      const { key, value } = request.body;
      store.set(key, value);
      if (value === 1) return answer(request);
      setTimeout(() => {
        post(request.src, { type: "error", code: 11, in_reply_to: request.body.msg_id });
      }, 500);
    };
    on.read = (request) => answer(request, { value: store.get(request.body.key) });`;
  const calls = ["1s n0 write [0 1]", "2s n0 write [0 2]", "4s n0 read [0 nil]"];
  const rows = await listRows(source, script("lin-kv", 1, ...calls));
  expect(rows).toMatch(/store = \{0 => 2\} \(was[\s\S]*→ c\d+ error \{"code":11\}/);
});

test("the write that a wrong read returns is listed, although its line wrote other values before and after", async () => {
  const source = `import { answer, on, post } from "./wire.mjs";
    const store = {};
    const changes = [];
    function put(key, value) {
      store[key] = value;
    }
    on.write = (request) => {
      const { key, value } = request.body;
      put(key, value);
      const name = "change" + changes.push([key, value]);
      setTimeout(() => post("n0", { type: "saved", name }), 1500);
      answer(request);
    };
    on.saved = ({ body }) => {
      put(...changes[body.name.slice(6) - 1]);
    };
    on.read = (request) => answer(request, { value: store[request.body.key] });`;
  const calls = ["1s n0 write [0 1]", "2s n0 write [0 2]", "2.7s n0 write [5 9]", "3s n0 read [0 nil]"];
  const rows = await listRows(source, script("lin-kv", 1, ...calls));
  expect(rows).toMatch(/store\[key\] = 2 \(was 1\)[\s\S]*store\[key\] = 1 \(was 2\)[\s\S]*read_ok/);
});

test("a failed send is listed with the tick of the timer that sent its error", async () => {
  const source = `import { answer, on, post } from "./wire.mjs";
    const logs = {};
    const pending = [];
    on.send = (request) => {
      const { key, msg } = request.body;
      logs[key] ??= [];
      logs[key].push([logs[key].length, msg]);
      pending.push({ request, offset: logs[key].length - 1 });
    };
    setInterval(() => {
      for (const { request, offset } of pending.splice(0)) {
        if (request.body.msg !== 3) answer(request, { offset });
        else post(request.src, { type: "error", code: 11, in_reply_to: request.body.msg_id });
      }
    }, 20);
    on.poll = (request) => {
      const { offsets } = request.body;
      const msgs = {};
      for (const key in offsets) msgs[key] = (logs[key] ?? []).slice(offsets[key]);
      answer(request, { msgs });
    };
    on.commit_offsets = answer;
    on.list_committed_offsets = (request) => answer(request, { offsets: {} });`;
  const rows = await listRows(source, [...script("kafka", 1), "--rate", "20", "--time-limit", "3"]);
  expect(rows).toMatch(/msg = 3\b[\s\S]*→ c\d+ error \{"code":11\}/);
});

test("a stalled election lists the tick that sent the lost request, and the first tick after the heal", async () => {
  const source = `import { on, post, self } from "./wire.mjs";
    let deadline = 0;
    let hasLeader = false;
    const store = new Map();
    on.request_vote = ({ src }) => post(src, { type: "vote" });
    on.vote = () => (hasLeader = true);
    on.read = on.write = on.cas = ({ src, body }) => {
      const reply = (fields) => post(src, { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields });
      if (!hasLeader) return reply({ type: "error", code: 11, text: "not a leader" });
      if (body.type === "read") return reply({ value: store.get(body.key) ?? null });
      if (body.type === "cas" && store.get(body.key) !== body.from) return reply({ type: "error", code: 22 });
      store.set(body.key, body.value ?? body.to);
      reply();
    };
    setInterval(() => {
      if (self.id === "n0" && Date.now() > deadline) {
        post("n1", { type: "request_vote" });
      }
      deadline = Date.now() + 1000;
    }, 300);`;
  const args = [...script("lin-kv", 2, "0-1s cut n0"), "--rate", "20", "--time-limit", "5"];
  const { out } = await runFixture("merges.mjs", args, () => source);
  expect(out).toMatch(/n0 runs at 0\.3 s.*→ n1 request_vote.*n0 runs at 1\.2 s.*false.*deadline = /s);
  expect(out).not.toContain("handles message");
});

/** n0 holds each write until a peer acknowledges its copy. At 1.5 s, n1 announces that it has taken over. */
function createLeader(onTakeover: string): string {
  return `import { answer, ask, on, post, self } from "./wire.mjs";
    const store = new Map();
    const waiting = new Set();
    on.write = async (request) => {
      const { key, value } = request.body;
      store.set(key, value);
      waiting.add(request);
      await ask("n1", { type: "copy", key, value }).catch(() => {});
      if (waiting.delete(request)) answer(request);
    };
    on.copy = (request) => {
      store.set(request.body.key, request.body.value);
      answer(request);
    };
    on.takeover = () => {
      for (const request of waiting) {
        ${onTakeover};
      }
      waiting.clear();
    };
    on.ping = answer;
    on.read = async (request) => {
      await ask("n2", { type: "ping" });
      answer(request, { value: store.get(request.body.key) });
    };
    setTimeout(() => self.id === "n1" && post("n0", { type: "takeover" }), 1500);`;
}

/** Writes twice at n0 and reads at n1. The `links` are slow during the second write. */
function delaySecondWrite(links: string): string[] {
  const operations = ["0.5s n0 write [7 58]", "1.2s n0 write [7 190]", "3s n1 read [7 nil]"];
  return [...script("lin-kv", 3, ...operations, `1.1-1.3s delay ${links} 3000ms`), "--no-final-phase"];
}

test("a refused write that became visible lists the handler that refused it, and not the read", async () => {
  const source = createLeader(
    'post(request.src, { type: "error", code: 11, in_reply_to: request.body.msg_id })',
  );
  const rows = await listRows(source, delaySecondWrite("n1->n0"));
  expect(rows).toMatch(/→ c\d+ error \{"code":11\}/);
  expect(rows).toContain("waiting.clear()");
  expect(rows).not.toContain("read_ok");
});

test("a write that was confirmed before its copy arrived lists the handler that confirmed it", async () => {
  const source = createLeader("answer(request, {})");
  const rows = await listRows(source, delaySecondWrite("n0->n1"));
  expect(rows).toMatch(/answer\(request, \{\}\).*→ c\d+ write_ok/);
  expect(rows).toContain("waiting.clear()");
});

test("a store that needs no majority still lists the peer that answered a read with an old value", async () => {
  const source = `import { answer, ask, on, post, self } from "./wire.mjs";
    const versions = [];
    on.write = (request) => {
      const { key, value } = request.body;
      versions.push({ value, time: Date.now() });
      for (const peer of self.peers) post(peer, { type: "copy", key, version: { value, time: Date.now() } });
      answer(request);
    };
    on.copy = ({ body }) => versions.push(body.version);
    on.get = (request) => {
      const newest = versions.at(0);
      answer(request, { newest });
    };
    on.read = async (request) => {
      const { key } = request.body;
      const replies = await Promise.all(self.peers.map((peer) => ask(peer, { type: "get", key })));
      const found = replies.map(({ body }) => body.newest).sort((a, b) => a.time - b.time);
      answer(request, { value: found.at(-1).value });
    };`;
  const rows = await listRows(source, delaySecondWrite("n0->n1 n0->n2"));
  expect(rows).toContain("versions.at(0)");
});
