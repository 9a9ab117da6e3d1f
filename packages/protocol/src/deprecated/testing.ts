/** Former names of exports, kept so that existing programs still compile. */
import type { NodeSetup } from "../node/setup.ts";

/** @deprecated Use `NodeSetup`. */
export type Equip = NodeSetup;
