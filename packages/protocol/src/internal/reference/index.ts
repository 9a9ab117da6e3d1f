/** The documentation of Maelstrom's messages, as data for the tester. */

export { serviceReferences, workloadReferences } from "../../generated/references.ts";
export {
  type FieldReference,
  formatExamples,
  type Reference,
  type RpcReference,
} from "../../reference/reference.ts";
