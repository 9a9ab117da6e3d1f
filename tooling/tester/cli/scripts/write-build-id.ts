/** Writes the build id, as the last step of the build. */
import { writeBuildId } from "../src/terminal/build-id.ts";

writeBuildId("dist");
