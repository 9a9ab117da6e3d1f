/** The commands of the pages that use the real clock. */
import { createReadersProject, testPages } from "./run-pages.ts";

testPages("real", createReadersProject());
