/**
 * Exposes the guests' TypeScript loader, so that workloads and invariant files are loaded in the same way.
 */
export { searchSpecifier } from "./javascript/build/node-resolver.ts";
export { isTypeScript } from "./javascript/compile/file-kinds.ts";
export { followCompilerMap, type MappedCode } from "./javascript/compile/source-map.ts";
export { compileTypeScript } from "./javascript/compile/typescript.ts";
