/**
 * Read the documentation of Maelstrom's messages as data.
 * @module
 */

export { serviceReferences, workloadReferences } from "../generated/references.ts";
export { type FieldReference, formatExamples, type Reference, type RpcReference } from "./reference.ts";
