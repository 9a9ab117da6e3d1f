/** The remaining languages and ways to start a node in a copy of the user's folder. */
import { GO_BUILD_TIMEOUT_MS } from "@gossip-glomers/go/testing/go";
import { it } from "vitest";
import { expectConfinement, listStarts } from "../utils/folder-copy.ts";

it.for(listStarts("nightly"))("%s", { timeout: GO_BUILD_TIMEOUT_MS }, ([, start]) =>
  expectConfinement(start),
);
