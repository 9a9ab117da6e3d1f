/** Finds the file that a trace, a stack trace or a compiler names. */
import { isAbsolute, join, resolve } from "node:path";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import type { ResolveLocation } from "@gossip-glomers/report/terminal";
import { isRegularFile, listAncestors } from "@gossip-glomers/trace/file-system";

const JVM_SOURCE = /\.(java|kt|scala)$/;

/** The source roots used by Maven, Gradle and IDEs. */
const JVM_SOURCE_ROOTS = ["src", "src/main/java", "src/main/kotlin", "src/main/scala", "app/src/main/java"];

/**
 * Returns a function that resolves a reported file name to a real file. The name may be absolute, relative to
 * the program or its module root, or prefixed with a Go module or Java package. We search the program's
 * folder, its ancestors and their source roots, and drop leading segments until a file matches.
 *
 * @param program - a file or a folder, relative to the working directory, or a command line that names one
 */
export function createLocationResolver(program: string, directory: string): ResolveLocation {
  const paths = [program, ...program.split(" ").filter((word) => word.includes("/") && !isAbsolute(word))];
  const projects = [...new Set(paths.flatMap((path) => listAncestors(resolve(directory, path)))), directory];
  const sourceRoots = JVM_SOURCE_ROOTS.flatMap((root) => projects.map((project) => join(project, root)));
  return ({ file, line }) => {
    const folders = JVM_SOURCE.test(file) ? [...projects, ...sourceRoots] : projects;
    const segments = file.split("/");
    for (const start of segments.keys()) {
      const name = segments.slice(start).join("/");
      const path = folders.map((folder) => join(folder, name)).find(isRegularFile);
      if (path !== undefined) return { file: displayPath(path, directory), line };
    }
    return null;
  };
}
