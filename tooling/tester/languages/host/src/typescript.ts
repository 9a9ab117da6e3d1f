/** Exposes the TypeScript loader for programs, so that workloads and invariant files load in the same way. */
export { searchSpecifier } from "./javascript/build/node-resolver.ts";
export { isTypeScript } from "./javascript/compile/file-kinds.ts";
export { followCompilerMap, type MappedCode } from "./javascript/compile/source-map.ts";
export { compileTypeScript } from "./javascript/compile/typescript.ts";
