/** The recorder and its parsers. They are bundled separately, so that only a replay has to load them. */
import { instrumentScript } from "@gossip-glomers/javascript/recorder";
import { transform } from "sucrase";

export {
  createHooks,
  HOOKS_GLOBAL,
  printComparedEvents,
  Recorder,
  recordInput,
  ScriptRecorder,
} from "@gossip-glomers/javascript/recorder";

/** Returns CommonJS with recording hooks. Imports are converted last, so that values keep their names. */
export function compileWithHooks(source: string, file: string): string {
  const script = transform(source, { transforms: ["typescript"], disableESTransforms: true }).code;
  const instrumented = instrumentScript(script, (line) => ({ file, line, isDependency: false }));
  return transform(instrumented, { transforms: ["imports"], disableESTransforms: true }).code;
}
