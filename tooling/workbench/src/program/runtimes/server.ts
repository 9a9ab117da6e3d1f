import { BUDGETS } from "@gossip-glomers/guests/node";
import type { Runtime } from "./runtime.ts";

export const SERVER: Runtime = {
  budget: BUDGETS.server,
  isPreemptible: false,
  mayHideRealIo: true,
};
