/** The entry point `glomers/workload`. The build copies the engine's `api.ts` to provide the type declarations. */
export { defineWorkload, t } from "@gossip-glomers/engine/workload";
