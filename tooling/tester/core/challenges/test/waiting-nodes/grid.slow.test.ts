import { testGrid } from "./grid.ts";

testGrid([1]);
