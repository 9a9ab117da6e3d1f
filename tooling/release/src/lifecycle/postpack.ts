/** The `postpack` script of every published package: restores the files that `prepack` has changed. */
import { undoEdits } from "../packing/temporary-edits.ts";

undoEdits(".");
