/**
 * Finds the Java programs in a folder, and plans the command that builds each and the class path that starts
 * it.
 */
import { basename, join } from "node:path";
import { createSourceLaunch, joinWords, toOperand } from "@gossip-glomers/host/build/launch";
import { isWithin } from "@gossip-glomers/host/files/project-files";
import { listProjectFolders, readSource, type SourceTree } from "@gossip-glomers/host/files/source-tree";
import { hasExecuteBit } from "@gossip-glomers/trace/file-system";
import type { Candidate } from "./candidate.ts";
import { readCodeTraits } from "./code-traits.ts";

interface JavaBuild {
  readonly command: readonly string[];
  readonly classPath: readonly string[];
}

/**
 * Finds the classes with a `main` method. Each is built with Maven or Gradle if the project uses them, and
 * otherwise with `javac`.
 */
export function findJavaPrograms(tree: SourceTree): readonly Candidate[] {
  const files = tree.sources
    .filter((path) => path.endsWith(".java"))
    .map((path) => ({ path, text: readSource(tree, path) }));
  const candidates: Candidate[] = [];
  const mains = files.filter(({ text }) => /\bvoid\s+main\s*\(/.test(text));
  for (const main of mains) {
    const { path, text } = main;
    const packageParts = /^\s*package\s+([\w.]+)\s*;/m.exec(text)?.[1]?.split(".") ?? [];
    const className = [...packageParts, basename(path, ".java")].join(".");
    const sourceRoot = join(path, "..", ...packageParts.map(() => ".."));
    const mavenFolders = listProjectFolders(tree, path, "pom.xml");
    const { command, classPath } =
      planMavenBuild(tree, mavenFolders) ??
      planGradleBuild(tree, path) ??
      planJavacBuild(tree, path, sourceRoot);
    const project = mavenFolders.at(-1) ?? sourceRoot;
    const libraries = files.filter((file) => isWithin(file.path, project) && !mains.includes(file));
    const start = joinWords(["java", "-cp", classPath.join(":"), className]);
    candidates.push({
      ...readCodeTraits(main, libraries),
      entry: path,
      launch: createSourceLaunch(path, start, { words: command, folder: "." }),
      fallback: null,
      binaryNames: [basename(path, ".java")],
    });
  }
  return candidates;
}

/** Lists the folders with one of these Gradle scripts, from the class's module to the outermost project. */
function listGradleFolders(tree: SourceTree, path: string, script: "build" | "settings"): readonly string[] {
  return [".gradle", ".gradle.kts"].flatMap((extension) =>
    listProjectFolders(tree, path, script + extension),
  );
}

/**
 * If the project uses the application plugin, runs `installDist` to collect the dependencies. Otherwise
 * builds the jar, and expects it to bundle them.
 */
function planGradleBuild(tree: SourceTree, path: string): JavaBuild | null {
  const [module] = listGradleFolders(tree, path, "build");
  if (module === undefined) return null;
  const [project = module] = listGradleFolders(tree, path, "settings");
  const readScript = (name: string): string =>
    readSource(tree, join(module, `${name}.gradle`)) + readSource(tree, join(module, `${name}.gradle.kts`));
  const command = [findWrapper(tree, project, "gradlew") ?? "gradle", "-q"];
  if (project !== ".") command.push("-p", toOperand(project));
  if (!/\bmainClass/.test(readScript("build"))) {
    return { command: [...command, "jar"], classPath: [join(module, "build/libs/*")] };
  }
  const applicationName = /\bapplicationName\s*=\s*["'](.+?)["']/.exec(readScript("build"))?.[1];
  const projectName = /rootProject\.name\s*=\s*["'](.+?)["']/.exec(readScript("settings"))?.[1];
  const name = applicationName ?? projectName ?? basename(join(tree.root, module));
  return { command: [...command, "installDist"], classPath: [join(module, "build/install", name, "lib/*")] };
}

/** Finds the project's wrapper script, which runs the required version of the build tool. */
function findWrapper({ root }: SourceTree, project: string, name: string): string | null {
  const path = join(project, name);
  return hasExecuteBit(join(root, path)) ? `./${path}` : null;
}

/**
 * @param folders - the class's ancestor folders that contain a `pom.xml`, innermost first. We build the
 * outermost project, so that required modules are built too.
 */
function planMavenBuild(tree: SourceTree, folders: readonly string[]): JavaBuild | null {
  const [module] = folders;
  const project = folders.at(-1);
  if (module === undefined || project === undefined) return null;
  const tool = findWrapper(tree, project, "mvnw") ?? "mvn";
  const command = [tool, "-q", "-DskipTests", "package", "dependency:copy-dependencies"];
  if (project !== ".") command.push("-f", toOperand(project));
  return { command, classPath: [join(module, "target/classes"), join(module, "target/dependency/*")] };
}

function planJavacBuild(tree: SourceTree, path: string, sourceRoot: string): JavaBuild {
  const jars = tree.executables.filter((file) => /(^|\/)libs?\/.*\.jar$/.test(file));
  // Use a separate output folder per source root, because two programs may both define `Main`.
  const classes = join("build/classes", sourceRoot);
  const classPath = [classes, ...jars];
  // Keep the source root off the class path, or javac would skip classes for which the user already has
  // .class files.
  const paths = ["-sourcepath", toOperand(sourceRoot), "-cp", classPath.join(":")];
  const command = ["javac", "-d", classes, ...paths, toOperand(path)];
  return { command, classPath };
}
