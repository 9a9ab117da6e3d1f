/**
 * Simulate Maelstrom's key-value stores and timestamp oracle in memory.
 * @module
 */

export { createLinKv, createLinTso } from "./linearizable.ts";
export { createLwwKv } from "./lww-kv.ts";
export { createSeqKv, type SeqKvPolicy } from "./seq-kv.ts";
export type { Draw, Service, ServiceReply, ServiceRequest, ValueType } from "./service.ts";
