/** The test kit's classes. Users get their instances from `cluster` and `probe`, and need only the types. */

export { TestNode } from "../../testing/test-node.ts";
export { TestRuntime } from "../../testing/test-runtime.ts";
export { World } from "../../testing/world.ts";
