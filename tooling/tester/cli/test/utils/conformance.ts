/** Lets another package run the conformance probes in the playground. */
export { listDifferences } from "../use-languages/conformance/compare.ts";
export { NIGHTLY_NODES } from "../use-languages/conformance/nightly-nodes.ts";
export { type RunInPlayground, runInPlayground } from "../use-languages/conformance/run-probes.ts";
