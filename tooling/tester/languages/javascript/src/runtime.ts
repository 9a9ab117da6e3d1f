/** JavaScript has two runtimes: one for programs that use stdin and stdout, and one for server modules. */
export { findMainModule, isServerModule, JAVASCRIPT } from "./runtimes/program.ts";
export { SERVER } from "./runtimes/server.ts";
