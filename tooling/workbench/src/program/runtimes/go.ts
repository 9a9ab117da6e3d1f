import { BUDGETS } from "@gossip-glomers/guests/node";
import type { Runtime } from "./runtime.ts";

export const GO: Runtime = {
  budget: BUDGETS.go,
  isPreemptible: true,
  mayHideRealIo: false,
};
