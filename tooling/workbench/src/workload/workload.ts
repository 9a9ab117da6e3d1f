/**
 * The entry point `@gossip-glomers/workbench/workload`. Its types are the engine's `api.ts`, which the build
 * copies.
 */
export { defineWorkload, t } from "@gossip-glomers/engine/workload";
