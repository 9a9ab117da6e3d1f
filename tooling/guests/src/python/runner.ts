import { fileURLToPath } from "node:url";

/** The build copies the folder `runner` to the same place beside the bundle. */
const START_PATH = fileURLToPath(new URL("runner/start.py", import.meta.url));

/**
 * The interpreter's arguments that start the runner. `-S` puts off the `.pth` files, which may import `threading`
 * before it is patched. `-B` leaves our installation as it is.
 */
export const RUNNER_ARGS: readonly string[] = ["-S", "-B", START_PATH];

/** The scripts that the build runs: they find the interpreter and the author's files, and test the runner. */
export const BUILD_STEPS_FOLDER: string = fileURLToPath(new URL("runner/build_steps", import.meta.url));
