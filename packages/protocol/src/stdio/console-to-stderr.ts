/**
 * Importing this module sends the console's output to stderr, as `runNode` does. Make it a program's first import:
 * the other modules are evaluated before `runNode` is called, and may print as they load.
 */
import { redirectConsole } from "./redirect-console.ts";

redirectConsole();
