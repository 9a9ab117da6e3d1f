import {
  Float,
  JsonPool,
  type NodeFault,
  readExactJson,
  type TraceEvent,
  type TraceSink,
} from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { SimulatedNetwork } from "../network/simulated-network.ts";
import { Random } from "../random/random.ts";
import { FaultReporter } from "./fault-reporter.ts";
import { isTooDeep, MAX_DEPTH } from "./lenient-json.ts";
import { parseOutputLine, quoteLine, sendOutputLine } from "./node-output.ts";

describe("parseOutputLine", () => {
  const valid = { src: "n0", dest: "n1", body: { type: "gossip" } };

  describe("messages", () => {
    test("may have any object as their body", async () => {
      await fc.assert(
        fc.property(fc.dictionary(fc.string(), fc.jsonValue({ depthSize: "medium" })), (body) => {
          const line = JSON.stringify({ ...valid, body });
          expect(parseOutputLine(line)).toEqual({
            message: { ...valid, body: readExactJson(JSON.stringify(body)) },
            trailing: null,
          });
        }),
      );
    });

    test("keep their numbers exact", () => {
      const line = '{"src":"n0","dest":"n1","body":{"ids":[9007199254740993,1.0,1]}}';
      const message = { ...valid, body: { ids: [9007199254740993n, new Float(1), 1] } };
      expect(parseOutputLine(line)).toEqual({ message, trailing: null });
      expect(parseOutputLine(`${line}{}`)).toEqual({ message, trailing: "{}" });
    });

    test("may carry an id of any size, which is dropped", () => {
      expect(
        parseOutputLine('{"id":9007199254740993,"src":"n0","dest":"n1","body":{"type":"gossip"}}'),
      ).toEqual({
        message: valid,
        trailing: null,
      });
    });

    test("may carry an id, which is dropped", () => {
      expect(parseOutputLine(JSON.stringify({ id: 7, ...valid }))).toEqual({
        message: valid,
        trailing: null,
      });
    });

    test.each(['{"src":"n0","dest":"n1"}', '{"src":"n0","dest":"n1","body":null}'])(
      "may lack a body: %s",
      (line) => {
        expect(parseOutputLine(line)).toEqual({
          message: { src: "n0", dest: "n1", body: null },
          trailing: null,
        });
      },
    );

    test("may be surrounded by whitespace", () => {
      expect(parseOutputLine(` ${JSON.stringify(valid)}\r`)).toEqual({ message: valid, trailing: null });
    });

    test("may have control characters in their strings, as Maelstrom's parser allows", () => {
      const line = '{"src":"n0","dest":"n1",\t"body":{"a \\" b":"one\ttwo\u0001"}}';
      const message = { ...valid, body: { 'a " b': "one\ttwo\u0001" } };
      expect(parseOutputLine(line)).toEqual({ message, trailing: null });
      expect(parseOutputLine('{"src"\u0001:"n0"}')).toHaveProperty("fault.fault", "not-json");
    });

    test("are separated from trailing text, even if their strings contain braces", async () => {
      await fc.assert(
        fc.property(fc.string(), fc.constantFrom('{"src":"n0"}', "debug", "}"), (text, trailing) => {
          const message = { ...valid, body: { type: "gossip", text, nested: { quoted: `"{${text}` } } };
          expect(parseOutputLine(`${JSON.stringify(message)} ${trailing}`)).toEqual({ message, trailing });
        }),
      );
    });
  });

  describe("faults", () => {
    test.each([
      ["truncated JSON", '{"src":"n0","dest":"n1","body":{"type":"gos', /JSON/],
      ["a debug line", "got message 7", /JSON/],
      ["an empty line", "", /^the line is empty$/],
      ["a blank line", "  ", /^the line is empty$/],
      [
        "JSON that is nested too deeply",
        "[".repeat(1001) + "]".repeat(1001),
        /nested more than 1000 levels deep$/,
      ],
      ["an unfinished string", '{"src":"n0', /JSON/],
    ])("not-json: %s", (_, line, reason) => {
      expect(parseOutputLine(line)).toEqual({
        fault: { fault: "not-json", line, reason: expect.stringMatching(reason) },
      });
    });

    test.each([
      ["null", "null", /the message must be object/],
      ["a number", "5", /the message must be object/],
      ["a list", "[]", /the message must be object/],
      ["an extra key", JSON.stringify({ ...valid, time: 1 }), /time/],
      ["a body that is a string", JSON.stringify({ ...valid, body: "x" }), /^\/body must be object/],
      ["a body that is a list", JSON.stringify({ ...valid, body: [] }), /^\/body must be object/],
      ["a dest that is a number", JSON.stringify({ ...valid, dest: 1 }), /^\/dest must be string/],
      ["no dest", JSON.stringify({ src: "n0", body: {} }), /dest/],
      ["a body that is a number", '{"src":"n0","dest":"n1","body":1.0}', /^\/body must be object/],
      ["an id with a fraction", '{"id":1.0,"src":"n0","dest":"n1","body":{}}', /^\/id must be integer/],
      ["an id that is no integer", JSON.stringify({ ...valid, id: "7" }), /^\/id must be integer/],
    ])("malformed-message: %s", (_, line, reason) => {
      expect(parseOutputLine(line)).toEqual({
        fault: { fault: "malformed-message", line, reason: expect.stringMatching(reason) },
      });
    });

    test("any other line is a fault that quotes it, and never throws", async () => {
      await fc.assert(
        fc.property(fc.oneof(fc.string(), fc.json({ depthSize: "medium" })), (line) => {
          expect(parseOutputLine(line)).toHaveProperty("fault.line", line);
        }),
      );
    });

    test("quote a line exactly up to 10,000 characters, and truncate it beyond that", () => {
      expect(quoteLine("x".repeat(10_000))).toBe("x".repeat(10_000));
      expect(quoteLine("x".repeat(10_007))).toBe(`${"x".repeat(10_000)}… (7 characters more)`);
    });
  });
});

describe("nesting", () => {
  const nested = (levels: number): string => "[".repeat(levels) + "]".repeat(levels);

  test("accepts the maximum depth, and rejects one level more", () => {
    expect(isTooDeep(nested(MAX_DEPTH))).toBe(false);
    expect(isTooDeep(nested(MAX_DEPTH + 1))).toBe(true);
    expect(isTooDeep('{"a":'.repeat(MAX_DEPTH + 1))).toBe(true);
  });

  test("sibling values do not add to the depth", () => {
    expect(isTooDeep(`[${"[],{},".repeat(MAX_DEPTH)}0]`)).toBe(false);
  });

  test("brackets inside strings do not count", async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        const string = JSON.stringify(`${text}${"[".repeat(MAX_DEPTH + 1)}${text}`);
        expect(isTooDeep(`[${string},${string}]`)).toBe(false);
        expect(isTooDeep(`[${string},${nested(MAX_DEPTH)}]`)).toBe(true);
      }),
    );
  });
});

describe("common mistakes", () => {
  const message = '{"src":"n0","dest":"c1","body":{}}';

  test.each<[what: string, line: string, reason: RegExp]>([
    [
      "the first line of indented JSON",
      "{",
      /continues on the next line; print each message on a single line$/,
    ],
    ["the first line of an indented array", " [ ", /continues on the next line/],
    ["a printed Python dict", "{'src': 'n0', 'dest': 'c1'}", /single quotes, .*json\.dumps/],
    ["a byte order mark", `\ufeff${message}`, /byte order mark/],
    ["UTF-16", [...message].join("\0"), /zero bytes.*write UTF-8/],
    ["any other mistake with the parser's message", "got an echo", /Unexpected token/],
  ])("explains %s", (_, line, reason) => {
    expect(parseOutputLine(line)).toMatchObject({
      fault: { fault: "not-json", line, reason: expect.stringMatching(reason) },
    });
  });

  test("a valid message is accepted even if a zero byte follows it", () => {
    expect(parseOutputLine(`${message}\0`)).toMatchObject({ message: { src: "n0" }, trailing: "\0" });
  });
});

describe("sendOutputLine", () => {
  function setUp(write: TraceSink["write"] = () => {}) {
    const network = new SimulatedNetwork({
      clock: new VirtualClock(),
      latency: { distribution: "constant", mean: 0 },
      random: Random.fromSeed(1),
      trace: { write },
    });
    for (const address of ["n0", "n1", "c0"]) network.attach(address, () => {});
    network.detach("c0");
    network.detach("n1");
    const bodies = new JsonPool();
    return (src: string, dest: string, body = {}): NodeFault | null => {
      const reported: NodeFault[] = [];
      const events = { log: () => {}, fault: (_: string, fault: NodeFault) => reported.push(fault) };
      const faults = new FaultReporter("n0", events, false);
      sendOutputLine(JSON.stringify({ src, dest, body }), network, faults, undefined, bodies);
      return reported[0] ?? null;
    };
  }

  test("reports no fault for a message that the network accepts", () => {
    expect(setUp()("n0", "n0")).toBeNull();
  });

  test("keeps one copy of a repeated body, but only once the traffic is heavy", () => {
    const events: TraceEvent[] = [];
    const send = setUp((event) => events.push(event));
    const body = { state: "x".repeat(2 ** 22) };
    for (let count = 0; count < 18; count++) send("n0", "n0", body);
    const bodies = events.filter((event) => event.kind === "send").map((event) => event.body);
    expect(bodies[1] === bodies[0]).toBe(false);
    expect(bodies.at(-1) === bodies.at(-2)).toBe(true);
    expect(bodies.at(-1)).toEqual(body);
  });

  test("reports an unknown source or destination", () => {
    const send = setUp();
    expect(send("n0", "n9")).toMatchObject({ fault: "unknown-address", address: "n9" });
    expect(send("n9", "n0")).toMatchObject({ fault: "unknown-address", address: "n9" });
    expect(send("n1", "n0")).toMatchObject({ fault: "unknown-address", address: "n1" });
  });

  test("reports a message to a closed client as a late reply, with its request id", () => {
    const send = setUp();
    const late = { fault: "late-reply", client: "c0" };
    expect(send("n0", "c0", { in_reply_to: 3 })).toMatchObject({ ...late, request: 3 });
    expect(send("n0", "c0", { type: "hello" })).toMatchObject({ ...late, request: null });
  });

  test("reports no fault for a message to a killed node", () => {
    expect(setUp()("n0", "n1")).toBeNull();
  });
});
