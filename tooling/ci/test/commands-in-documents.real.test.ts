/** The commands of the pages that use the real clock. */
import { createProject, testPages } from "./run-pages.ts";

testPages("real", createProject());
