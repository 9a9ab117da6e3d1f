import { fileURLToPath } from "node:url";

/** This relative path also works after bundling, because the build copies `runner/` next to the bundle. */
const START_PATH = fileURLToPath(new URL("runner/start.py", import.meta.url));

/**
 * Interpreter arguments that start the runner. `-S` defers `.pth` files, so that they cannot import
 * `threading` before we patch it. `-B` avoids writing bytecode into our installation.
 */
export const RUNNER_ARGS: readonly string[] = ["-S", "-B", START_PATH];

/** Build scripts that find the interpreter and the user's files, and test the runner. */
export const BUILD_STEPS_FOLDER: string = fileURLToPath(new URL("runner/build_steps", import.meta.url));

/** Contains the `sitecustomize.py` of a process that runs in a copy of the user's folder. */
export const IN_COPY_FOLDER: string = fileURLToPath(new URL("runner/in_copy", import.meta.url));
