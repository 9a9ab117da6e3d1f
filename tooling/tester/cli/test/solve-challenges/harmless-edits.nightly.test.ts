/** Every harmless edit, on every node that it applies to. */
import { ALL_ROWS, testEditedNodes } from "../utils/edited-nodes.ts";

testEditedNodes(ALL_ROWS);
