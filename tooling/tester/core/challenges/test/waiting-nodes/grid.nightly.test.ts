import { testCorrectNodes, testGrid } from "./grid.ts";

testGrid([2, 3, 4, 5, 6]);
testCorrectNodes(1);
