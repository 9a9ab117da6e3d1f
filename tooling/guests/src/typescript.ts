/** Loads TypeScript outside a guest in the same way as inside one, for workloads and invariant files. */
export { searchSpecifier } from "./javascript/build/node-resolver.ts";
export { isTypeScript } from "./javascript/compile/file-kinds.ts";
export { followCompilerMap, type MappedCode } from "./javascript/compile/source-map.ts";
export { compileTypeScript } from "./javascript/compile/typescript.ts";
