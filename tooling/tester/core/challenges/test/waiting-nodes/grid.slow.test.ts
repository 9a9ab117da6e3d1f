import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { testGrid } from "./grid.ts";

testGrid([1], [0, ...includeIfNightly(1, 2, 3)]);
