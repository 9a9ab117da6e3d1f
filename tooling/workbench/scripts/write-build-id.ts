/** The last step of the task `bundle`. */
import { writeBuildId } from "../src/cli/build-id.ts";

writeBuildId("dist");
