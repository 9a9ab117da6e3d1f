import { BUDGETS } from "@gossip-glomers/guests/node";
import type { Runtime } from "./runtime.ts";

export const RUST: Runtime = {
  budget: BUDGETS.rust,
  isPreemptible: true,
  mayHideRealIo: false,
};
