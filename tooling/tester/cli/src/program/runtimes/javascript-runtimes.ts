/** JavaScript has two runtimes: one for programs that use stdin and stdout, and one for server modules. */
export { findMainModule, isServerModule, JAVASCRIPT } from "./javascript.ts";
export { SERVER } from "./server.ts";
