/** A builder of traces, and simple nodes, for the tests of other packages. It is not built. */
export { TraceBuilder } from "./trace-builder.ts";
export { unreplicatedNodes } from "./unreplicated-nodes.ts";
