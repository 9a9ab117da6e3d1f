import { GO } from "./go.ts";
import { JAVASCRIPT } from "./javascript.ts";
import { PYTHON } from "./python.ts";
import { RUST } from "./rust.ts";
import { SERVER } from "./server.ts";

export const RUNTIMES = { go: GO, javascript: JAVASCRIPT, python: PYTHON, rust: RUST, server: SERVER };
