import { BUDGETS } from "@gossip-glomers/guests/node";
import type { Runtime } from "./runtime.ts";

export const PYTHON: Runtime = {
  budget: BUDGETS.python,
  isPreemptible: true,
  mayHideRealIo: false,
};
