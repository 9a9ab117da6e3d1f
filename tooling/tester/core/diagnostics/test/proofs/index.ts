/** The proofs, and the stories that they verify, for the tests of other packages. It is not built. */
export { STORIES } from "../stories-folder.ts";
export { verifyConversation } from "./messages.ts";
export { verifyFact } from "./proofs.ts";
export { readRawTrace, type ValueDecoder } from "./raw-trace.ts";
export { verifySteps } from "./steps.ts";
export { chooseDecoder } from "./value-decoders.ts";
export { type Verification, verifyFactsOf, verifyFindings } from "./verify-findings.ts";
export { verifyWholeRun } from "./whole-run.ts";
