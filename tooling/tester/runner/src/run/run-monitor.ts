export type { RunMonitor } from "@gossip-glomers/engine";
