/** Classifies the files around a program. */
import { basename, extname } from "node:path";
import { isSource } from "@gossip-glomers/host/files/source-tree";
import { hasExecuteBit, readHead } from "@gossip-glomers/trace/file-system";

/** Config files that tools read implicitly from a program's folder and its ancestors. */
export const SETTINGS =
  /^(\.env(\..+)?|\.cargo|\.mvn|\.tool-versions|\.\w+-version|go\.(mod|sum|work)|Cargo\.(toml|lock)|package(-lock)?\.json|pnpm-lock\.yaml|yarn\.lock|tsconfig\.json)$/;

export const MANIFESTS = /(\.mod|\.toml|\.gradle|\.kts|proj|\/pom\.xml|\/CMakeLists\.txt|\/package\.json)$/;
export const PACKAGE_MANIFESTS = /^(go\.mod|Cargo\.toml|package\.json)$/;
export const JAVASCRIPT = /\.[cm]?[jt]s$/;
export const NOTES = /(\.md|\.log|~)$/;
export const OUTPUT_FOLDERS = /(^|\/)(target|dist|dist-newstyle|_?build|out|obj|bin|zig-out)(\/|$)/;
export const TOOL_FOLDERS =
  /\/(\.git|node_modules|\.?venv|\.gradle|\.?zig-cache|\.stack-work|__pycache__)(\/|$)/;
export const KERNEL_FOLDERS = /^\/(proc|sys|dev)(\/|$)/;

/**
 * Shell scripts, Makefiles and Justfiles mention every program in a repository. We therefore search them only
 * if the program has a build step.
 */
export const TASK_FILES = /(\.sh|\.bash|\/[Mm]akefile|\/[Jj]ustfile)$/;

/** Logs and backups. These are not inputs, because they change without the user editing them. */
export const BY_PRODUCTS = /(\.log|~)$/;

/**
 * Whether a file that Git ignores still counts as a source. It may be private or generated code. Files in
 * build output folders do not count.
 */
export function isIgnoredSource(name: string): boolean {
  return isSource(name) && !OUTPUT_FOLDERS.test(name);
}

export function isCompiled(path: string): boolean {
  if (extname(path) !== "") return /\.(o|hi|class|beam)$/.test(path);
  return hasExecuteBit(path) && readHead(path, 16).includes("\0");
}

export function getStem(path: string): string {
  return basename(path, extname(path));
}

/** Whether this file is imported by its folder's name, like `index.js` or `__init__.py`. */
export function isFolderModule(path: string): boolean {
  return /^(index|__init__|mod)$/.test(getStem(path));
}
