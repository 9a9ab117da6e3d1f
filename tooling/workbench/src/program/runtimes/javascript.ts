import { BUDGETS } from "@gossip-glomers/guests/node";
import type { Runtime } from "./runtime.ts";

export const JAVASCRIPT: Runtime = {
  budget: BUDGETS.javascript,
  isPreemptible: false,
  mayHideRealIo: false,
};
