/** Settings of the tests that build Go programs. */
import { canTest } from "./languages.ts";

export const hasGo: boolean = canTest("go");

/** The first build with a version of Go compiles its standard library. */
export const GO_BUILD_TIMEOUT_MS = 600_000;
