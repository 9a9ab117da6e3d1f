/** A separate entry point, so that the launcher loads it only in real time. */
export { registerTypeScript } from "./register.ts";
