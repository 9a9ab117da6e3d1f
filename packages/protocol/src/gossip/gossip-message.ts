/**
 * The log's only message, and its validation. `link.ts` shows an example.
 *
 * The replica asserts its invariants, and a violation stops the node. A malformed message must therefore be
 * refused before it reaches the replica. This file checks the types of its fields, and `delta-encoding.ts` checks
 * the decoded entries.
 */
import { type Definition, message, type Violation } from "../index.ts";
import type { BacklogHeader } from "./backlog.ts";
import { isTimestamp } from "./clock.ts";
import type { Packet } from "./link.ts";
import type { Header } from "./peer.ts";
import { isWriterId } from "./version-vector.ts";

export type Gossip<T> = Omit<Header, "known"> & BacklogHeader & Packet<T>;

interface FieldRule {
  readonly name: keyof Gossip<unknown>;
  readonly expected: string;
  readonly isRequired?: true;
  accepts(value: unknown): boolean;
}

const FIELD_RULES: readonly FieldRule[] = [
  { name: "seq", expected: "an integer", accepts: Number.isSafeInteger, isRequired: true },
  { name: "sentAt", expected: "a number", accepts: Number.isFinite, isRequired: true },
  { name: "wantsAnswer", expected: "true or false", accepts: isBoolean, isRequired: true },
  { name: "ack", expected: "an integer", accepts: Number.isSafeInteger },
  { name: "resync", expected: "an integer", accepts: Number.isSafeInteger },
  { name: "echo", expected: "a number", accepts: Number.isFinite },
  { name: "redundant", expected: "true or false", accepts: isBoolean },
  { name: "hold", expected: "true or false", accepts: isBoolean },
  { name: "since", expected: "a version vector", accepts: isVersionVector },
  { name: "known", expected: "a version vector", accepts: isVersionVector },
  { name: "held", expected: "a version vector", accepts: isVersionVector },
  { name: "upTo", expected: "a timestamp", accepts: isTimestamp },
  { name: "entries", expected: "a list of [timestamp, writer, value]", accepts: isEntryList },
];

export function defineGossip<T>(): Definition<Gossip<T>, Record<string, never>> {
  return message<Gossip<T>>("gossip", { checkRequest: findViolation });
}

function findViolation(body: unknown): Violation | null {
  for (const { name, expected, isRequired, accepts } of FIELD_RULES) {
    const value = isRecord(body) ? body[name] : undefined;
    const isValid = value === undefined ? !isRequired : accepts(value);
    if (!isValid) return { path: `/${name}`, message: `must be ${expected}` };
  }
  return null;
}

function isBoolean(value: unknown): boolean {
  return typeof value === "boolean";
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function isVersionVector(value: unknown): boolean {
  return (
    isRecord(value) && Object.keys(value).every((writer) => isWriterId(writer) && isTimestamp(value[writer]))
  );
}

function isEntryList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isEntry);
}

function isEntry(value: unknown): boolean {
  if (!Array.isArray(value) || value.length !== 3) return false;
  const [timestamp, writer] = value;
  return isTimestamp(timestamp) && typeof writer === "string";
}
