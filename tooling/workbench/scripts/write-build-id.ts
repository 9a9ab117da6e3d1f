/** Writes the build id, as the last step of the `bundle` task. */
import { writeBuildId } from "../src/cli/build-id.ts";

writeBuildId("dist");
