/** The module `glomers/workload`. `api.ts` has its published types. */
import { parseStack } from "@gossip-glomers/trace";
import type { Workload } from "../workload.ts";
import type { Messages, WorkloadDefinition } from "./api.ts";
import { buildWorkload } from "./build-workload.ts";
import { locateByCaller } from "./workload-error.ts";

export type { Json } from "./api.ts";
export { t } from "./schema.ts";

export function defineWorkload<const M extends Messages, State = never>(
  definition: WorkloadDefinition<M, State>,
): Workload {
  const [, caller] = parseStack(new Error().stack ?? "");
  return buildWorkload(definition, locateByCaller(caller));
}
