import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { FressianWriter } from "../../test/fressian-writer.ts";
import { type Datum, Float, keyword } from "../datum.ts";
import { disk } from "./disk.ts";
import { readJournal } from "./read-journal.ts";
import { StoreError } from "./store-error.ts";

const SAMPLE = join(import.meta.dirname, "../../test/corpus/echo/015");

const readJournalFromDisk = (path: string) => readJournal(path, disk);

let directory = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "glomers-journal-"));
  mkdirSync(join(directory, "net-journal"));
});
afterEach(() => rmSync(directory, { recursive: true }));

function writeEvent(
  writer: FressianWriter,
  sequence: number,
  time: number,
  type: string,
  id: number,
  body: Datum,
) {
  writer.struct("ev", 4, () => {
    writer.integer(sequence).integer(time).datum(keyword(type));
    writer.struct("msg", 4, () => writer.integer(id).datum("c0").datum("n0").datum(body));
  });
}

function writeStripe(name: string, write: (writer: FressianWriter) => void): void {
  const writer = new FressianWriter();
  write(writer);
  writeFileSync(join(directory, "net-journal", name), writer.bytes);
}

describe("a journal that Maelstrom wrote", () => {
  test("begins with init, and has every message sent and received", () => {
    const journal = readJournalFromDisk(SAMPLE) ?? [];
    expect(journal.slice(0, 4).map(({ type, message }) => [type, message.src, message.dest])).toStrictEqual([
      ["send", "c0", "n0"],
      ["recv", "c0", "n0"],
      ["send", "n0", "c0"],
      ["recv", "n0", "c0"],
    ]);
    expect(journal[0]).toStrictEqual({
      type: "send",
      time: 0,
      message: {
        id: 0,
        src: "c0",
        dest: "n0",
        body: { type: "init", node_id: "n0", node_ids: ["n0"], msg_id: 1 },
      },
    });
    const received = new Set(journal.flatMap(({ type, message }) => (type === "recv" ? [message.id] : [])));
    expect(journal.every(({ message }) => received.has(message.id))).toBe(true);
  });
});

describe("a journal", () => {
  test("is merged from its stripes in sequence order, with times starting at 0", () => {
    writeStripe("1.fressian", (writer) => {
      writeEvent(writer, 0, 1000, "send", 0, { type: "read" });
      writeEvent(writer, 3, 1700, "recv", 1, { type: "read_ok" });
    });
    writeStripe("10.fressian", (writer) => {
      writeEvent(writer, 1, 1300, "recv", 0, { type: "read" });
      writeEvent(writer, 2, 1400, "send", 1, { type: "read_ok" });
    });
    expect(
      readJournalFromDisk(directory)?.map(({ type, time, message }) => [type, time, message.id]),
    ).toStrictEqual([
      ["send", 0, 0],
      ["recv", 300, 0],
      ["send", 400, 1],
      ["recv", 700, 1],
    ]);
  });

  test("has bodies as JSON, with exact numbers", () => {
    const body = new Map<Datum, Datum>([
      [keyword("type"), keyword("poll")],
      ["7", 9007199254740993n],
      [8, new Set([new Float(1)])],
    ]);
    writeStripe("0.fressian", (writer) => writeEvent(writer, 0, 0, "send", 0, body));
    expect(readJournalFromDisk(directory)?.[0]?.message.body).toStrictEqual({
      type: "poll",
      "7": 9007199254740993n,
      "8": [new Float(1)],
    });
  });

  test("is null if it has a gap, or fewer events than Maelstrom counted", () => {
    writeStripe("0.fressian", (writer) => writeEvent(writer, 0, 0, "send", 0, {}));
    expect(readJournal(directory, disk, { eventCount: 1 })).toHaveLength(1);
    expect(readJournal(directory, disk, { eventCount: 2 })).toBeNull();
    writeStripe("2.fressian", (writer) => writeEvent(writer, 2, 0, "send", 1, {}));
    expect(readJournalFromDisk(directory)).toBeNull();
  });

  test("is null if its folder is empty or missing", () => {
    expect(readJournalFromDisk(directory)).toBeNull();
    rmSync(join(directory, "net-journal"), { recursive: true });
    expect(readJournalFromDisk(directory)).toBeNull();
  });
});

describe("a malformed journal", () => {
  test.each<[string, (writer: FressianWriter) => void]>([
    ["whose event is a number", (writer) => writer.integer(1)],
    [
      "whose event has no sequence number",
      (writer) =>
        writer.struct("ev", 4, () => writer.datum(null).integer(1).datum(keyword("send")).integer(1)),
    ],
    ["whose event is neither :send nor :recv", (writer) => writeEvent(writer, 0, 0, "drop", 0, {})],
    [
      "whose event has no message",
      (writer) => writer.struct("ev", 4, () => writer.integer(0).integer(1).datum(keyword("send")).datum({})),
    ],
  ])("%s is rejected", (_, write) => {
    writeStripe("0.fressian", write);
    expect(() => readJournalFromDisk(directory)).toThrow(
      `${join(directory, "net-journal/0.fressian")} is not a valid journal: Fressian, byte 0: expected an event with a message; `,
    );
  });

  test("that is truncated is rejected, naming the file", () => {
    cpSync(join(SAMPLE, "net-journal"), join(directory, "net-journal"), { recursive: true });
    writeStripe("2.fressian", (writer) => writer.raw(0xef, 0xdc, 0x65));
    expect(() => readJournalFromDisk(directory)).toThrow(StoreError);
    expect(() => readJournalFromDisk(directory)).toThrow(
      /2\.fressian is not a valid journal: Fressian, byte 3: the file ends/,
    );
  });
});
