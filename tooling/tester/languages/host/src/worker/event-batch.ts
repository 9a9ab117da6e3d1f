/** Packs trace events for the main thread. The frequent kinds are packed field by field, and the others as trace lines. */
import {
  createSendEvent,
  type OperationEvent,
  type OperationType,
  parseTraceLine,
  type SendEvent,
  type TraceEvent,
  traceLine,
} from "@gossip-glomers/trace";
import { type PackedValues, ValueReader, ValueWriter } from "./packed-values.ts";

export type EventBatch = PackedValues;

const KIND = { recv: 0, send: 1, op: 2, log: 3, traceLine: 4 } as const;

const OPERATION_TYPES: readonly OperationType[] = ["invoke", "ok", "fail", "info"];

/**
 * The number of fields that `writeOperation` packs. Operations with more, such as an error, are sent as trace
 * lines.
 */
const PLAIN_OPERATION_FIELDS = 6;

export function encodeBatch(events: readonly TraceEvent[]): EventBatch {
  const writer = new ValueWriter();
  for (const event of events) writeEvent(writer, event);
  return writer.finish();
}

export function decodeBatch(batch: EventBatch): TraceEvent[] {
  const reader = new ValueReader(batch);
  const events: TraceEvent[] = [];
  while (!reader.isAtEnd) events.push(readEvent(reader));
  return events;
}

function writeEvent(writer: ValueWriter, event: TraceEvent): void {
  if (event.kind === "recv") {
    writer.writeNumber(KIND.recv);
    writer.writeNumber(event.at);
    writer.writeNumber(event.id);
  } else if (event.kind === "send") {
    writer.writeNumber(KIND.send);
    writeSend(writer, event);
  } else if (event.kind === "op" && Object.keys(event.op).length === PLAIN_OPERATION_FIELDS) {
    writer.writeNumber(KIND.op);
    writeOperation(writer, event);
  } else if (event.kind === "log" && event.thrown === undefined) {
    writer.writeNumber(KIND.log);
    writer.writeNumber(event.at);
    writer.writeString(event.node);
    writer.writeString(event.line);
  } else {
    writer.writeNumber(KIND.traceLine);
    writer.writeString(traceLine(event));
  }
}

function readEvent(reader: ValueReader): TraceEvent {
  switch (reader.readNumber()) {
    case KIND.recv:
      return { kind: "recv", at: reader.readNumber(), id: reader.readNumber() };
    case KIND.send:
      return readSend(reader);
    case KIND.op:
      return readOperation(reader);
    case KIND.log:
      return { kind: "log", at: reader.readNumber(), node: reader.readString(), line: reader.readString() };
    default:
      return parseTraceLine(reader.readString());
  }
}

function writeSend(writer: ValueWriter, event: SendEvent): void {
  writer.writeNumber(event.at);
  writer.writeNumber(event.id);
  writer.writeString(event.src);
  writer.writeString(event.dest);
  writer.writeJson(event.body);
  writer.writeDatum(event.source?.file);
  if (event.source !== undefined) writer.writeNumber(event.source.line);
  writer.writeDatum(event.writer);
}

function readSend(reader: ValueReader): SendEvent {
  const at = reader.readNumber();
  const id = reader.readNumber();
  const src = reader.readString();
  const dest = reader.readString();
  const body = reader.readJson();
  const source = reader.skipNull() ? undefined : { file: reader.readString(), line: reader.readNumber() };
  const writer = reader.skipNull() ? src : reader.readString();
  return createSendEvent(at, { id, src, dest, body }, source, writer);
}

function writeOperation(writer: ValueWriter, event: OperationEvent): void {
  const { op } = event;
  writer.writeNumber(event.at);
  writer.writeNumber(op.index);
  writer.writeNumber(op.time);
  writer.writeNumber(OPERATION_TYPES.indexOf(op.type));
  writer.writeDatum(op.process === "nemesis" ? null : op.process);
  writer.writeString(op.f);
  writer.writeDatum(op.value);
  writer.writeDatum(event.client);
  writer.writeDatum(event.node);
  writer.writeDatum(event.request);
  writer.writeDatum(event.reply);
}

function readOperation(reader: ValueReader): OperationEvent {
  const event: { -readonly [field in keyof OperationEvent]: OperationEvent[field] } = {
    kind: "op",
    at: reader.readNumber(),
    op: {
      index: reader.readNumber(),
      time: reader.readNumber(),
      type: OPERATION_TYPES[reader.readNumber()] ?? "info",
      process: reader.skipNull() ? "nemesis" : reader.readNumber(),
      f: reader.readString(),
      value: reader.readDatum(),
    },
  };
  if (!reader.skipNull()) event.client = reader.readString();
  if (!reader.skipNull()) event.node = reader.readString();
  if (!reader.skipNull()) event.request = reader.readNumber();
  if (!reader.skipNull()) event.reply = reader.readNumber();
  return event;
}
