import { delimiter } from "node:path";
import { IN_COPY_FOLDER } from "./runner.ts";

/**
 * Returns the variables that make Python import editable installs from the copy of the user's folder.
 *
 * @param root - the prefix that turns an absolute path into that of its copy
 * @param env - the process's environment
 */
export function redirectImportsToCopy(root: string, { PYTHONPATH }: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const folders = PYTHONPATH ? [IN_COPY_FOLDER, PYTHONPATH] : [IN_COPY_FOLDER];
  return { GLOMERS_COPY_ROOT: root, PYTHONPATH: folders.join(delimiter) };
}
