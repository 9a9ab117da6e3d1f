/** Exposes the TypeScript loader for programs, so that workloads and invariant files load in the same way. */
export { searchSpecifier } from "./build/node-resolver.ts";
export { isTypeScript } from "./compile/file-kinds.ts";
export { followCompilerMap, type MappedCode } from "./compile/source-map.ts";
export { compileTypeScript } from "./compile/typescript.ts";
