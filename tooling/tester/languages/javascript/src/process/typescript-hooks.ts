/** The entry point for Node's module hooks thread. These hooks let Node import TypeScript. */
export { initialize, load, resolve } from "./import-hooks.ts";
