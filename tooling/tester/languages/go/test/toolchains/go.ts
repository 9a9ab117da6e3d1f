/** Settings of the tests that build Go programs. */
import { hasToolchain } from "@gossip-glomers/host/testing/has-toolchain";

export const hasGo: boolean = hasToolchain("go");

/** The first build with a version of Go compiles its standard library. */
export const GO_BUILD_TIMEOUT_MS = 600_000;
