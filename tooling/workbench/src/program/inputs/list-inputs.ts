/**
 * Lists the files on which a program's behaviour may depend, without running any tool.
 *
 * A file too many costs a run, and a file too few keeps a stale pass. So the list begins with the program's whole
 * project, and grows by whatever its command and its code name, be that ignored, hidden or outside. Only notes,
 * the products of its build and the entries of other nodes are left out.
 */
import { realpathSync } from "node:fs";
import { homedir } from "node:os";
import { basename, dirname, extname, join, relative, resolve } from "node:path";
import { type Subject, splitShellWords } from "@gossip-glomers/engine";
import { isGoProgram } from "@gossip-glomers/guests/node";
import { listAncestors, readHead } from "../../files.ts";
import { CONFIG_FILE } from "../config/config.ts";
import { findRepository, isWithin } from "../project-files.ts";
import { hasExecuteBit, isSource } from "../source-tree.ts";
import { type DiskCache, statIfPresent } from "./disk-cache.ts";
import { findMentions, type Mentions } from "./mentions.ts";

/** Tools look for these in a program's folder and above it, although no code names them. */
const SETTINGS =
  /^(\.env(\..+)?|\.cargo|\.mvn|\.tool-versions|\.\w+-version|go\.(mod|sum|work)|Cargo\.(toml|lock)|package(-lock)?\.json|pnpm-lock\.yaml|yarn\.lock|tsconfig\.json)$/;

const MANIFESTS = /(\.mod|\.toml|\.gradle|\.kts|proj|\/pom\.xml|\/CMakeLists\.txt|\/package\.json)$/;
const PACKAGE_MANIFESTS = /^(go\.mod|Cargo\.toml|package\.json)$/;
const NOTES = /(\.md|\.log|~)$/;
const OUTPUT_FOLDERS = /(^|\/)(target|dist|dist-newstyle|_?build|out|obj|bin|zig-out)(\/|$)/;
const TOOL_FOLDERS = /\/(\.git|node_modules|\.?venv|\.gradle|\.?zig-cache|\.stack-work|__pycache__)(\/|$)/;

const KERNEL_FOLDERS = /^\/(proc|sys|dev)(\/|$)/;

/** Other people's libraries are large, and know nothing of this project's files. */
const VENDORED = /(^|\/)(vendor|third[_-]party|deps)\//;

/** These name every program of a repository, and matter only to a build. */
const TASK_FILES = /(\.sh|\.bash|\/[Mm]akefile|\/[Jj]ustfile)$/;

/** Bounds the work, because the working directory may be any folder. */
const MAX_FILES = 10_000;
const MAX_SOURCES = 1_000;

/** All paths are absolute. */
export interface InputScope {
  readonly subject: Subject;
  readonly directory: string;
  readonly store: string;
  /** The program's entry, Go package or executable. */
  readonly path: string;
  /** The folder of its project. */
  readonly root: string;
}

export interface Inputs {
  readonly files: readonly string[];
  /** The files that the code or the command names, apart from logs. */
  readonly namedFiles: readonly string[];
  /** Those of the command and of each file with code. */
  readonly mentions: readonly Mentions[];
}

/** Returns null if there are too many files to know them all. */
export function listInputs(scope: InputScope, disk: DiskCache): Inputs | null {
  if (scope.root === homedir()) return null;
  const { files, isComplete } = disk.listFiles(scope.root);
  const sources = files.filter((path) => isSource(path) && !VENDORED.test(path));
  return isComplete && sources.length <= MAX_SOURCES ? new InputSearch(scope, disk).run() : null;
}

class InputSearch {
  readonly #scope: InputScope;
  readonly #disk: DiskCache;
  readonly #isBuilt: boolean;
  readonly #otherEntries: Set<string>;
  readonly #files = new Set<string>();
  /** The files whose mentions are followed. */
  readonly #texts = new Set<string>();
  readonly #namedPaths = new Set<string>();
  readonly #folders = new Set<string>();
  #isComplete = true;

  constructor(scope: InputScope, disk: DiskCache) {
    this.#scope = scope;
    this.#disk = disk;
    this.#isBuilt = scope.subject.build !== undefined;
    this.#otherEntries = new Set(listOtherEntries(scope, disk));
  }

  run(): Inputs | null {
    const { subject, directory, root, path } = this.#scope;
    this.#addFolder(root);
    this.#addNamed(path);
    for (const folder of new Set([...listAncestors(path), ...listAncestors(root)])) {
      const names = [...this.#disk.listNames(folder)].filter((name) => SETTINGS.test(name));
      for (const name of names) this.#addSetting(join(folder, name));
    }

    const words = [
      ...splitShellWords(`${subject.file} ${subject.build ?? ""}`),
      ...subject.args,
      ...Object.values(subject.env ?? {}),
    ];
    const command = findMentions(words.join(" "), true);
    for (const word of [...words, ...command.paths]) {
      this.#otherEntries.delete(resolve(directory, word));
      this.#addNamed(resolve(directory, word));
    }

    // The iterator also visits the files that the loop adds.
    for (const text of this.#texts) {
      this.#isComplete &&= this.#texts.size <= MAX_SOURCES;
      if (!this.#isComplete) break;
      this.#followMentions(text);
    }
    if (!this.#isComplete) return null;
    const mentions = [...this.#texts].map((text) => this.#disk.readMentions(text));
    const files = [...this.#files].sort();
    const namedFiles = files.filter((file) => this.#namedPaths.has(file) && !NOTES.test(file));
    return { files, namedFiles, mentions: [command, ...mentions] };
  }

  #addSetting(path: string): void {
    // Cargo's folder in the user's home also holds every crate that it has downloaded.
    if (basename(path) === ".cargo") this.#addFile(join(path, "config.toml"), false);
    else if (basename(path) === ".mvn") this.#addFolder(path);
    else this.#addFile(path, /\/(go\.(mod|work)|Cargo\.toml|tsconfig\.json)$/.test(path));
  }

  #addFolder(folder: string): void {
    if (this.#folders.has(folder)) return;
    this.#folders.add(folder);
    const { files, ignored, isComplete } = this.#disk.listFiles(folder);
    this.#isComplete &&= isComplete && this.#files.size + files.length <= MAX_FILES;
    if (!this.#isComplete) return;
    const ignoredSources = ignored.filter((name) => isSource(name) && !OUTPUT_FOLDERS.test(name));
    for (const name of [...files, ...ignoredSources]) {
      const path = join(folder, name);
      const isStored = isWithin(path, this.#scope.store) && !isSource(path);
      if (isStored || NOTES.test(path)) continue;
      const isCode = isSource(path) || MANIFESTS.test(path);
      const isRelevant = TASK_FILES.test(path) ? this.#isBuilt : isCode;
      this.#addFile(path, this.#isOwn(path) ? isRelevant : PACKAGE_MANIFESTS.test(name));
    }
  }

  #addFile(path: string, isFollowed: boolean): void {
    // A part's entry is hashed as its command, so that an edit of one line leaves the other parts alone.
    if (basename(path) === CONFIG_FILE || this.#otherEntries.has(path)) return;
    if ((this.#isBuilt || this.#scope.subject.kind === "module") && isCompiled(path)) return;
    this.#files.add(path);
    if (isFollowed && !VENDORED.test(relative(this.#scope.root, path))) this.#texts.add(path);
  }

  #addNamed(path: string): void {
    if (this.#namedPaths.has(path) || KERNEL_FOLDERS.test(path)) return;
    this.#namedPaths.add(path);
    const { root, directory, store } = this.#scope;
    const isOutput = OUTPUT_FOLDERS.test(relative(root, path));
    if (this.#isBuilt && isOutput) return;
    const stats = statIfPresent(path);
    if (stats?.isFile()) {
      this.#addFile(path, !NOTES.test(path));
      // An executable may load the libraries beside it.
      if (isOutput && isWithin(path, directory) && !TOOL_FOLDERS.test(path)) this.#addSiblings(path);
    } else if (stats?.isDirectory()) {
      if (isWithin(root, path) || isWithin(path, store) || TOOL_FOLDERS.test(path)) return;
      this.#addFolder(path);
      if (this.#isBuilt || !this.#isComplete) return;
      for (const name of this.#disk.listFiles(path).ignored) {
        if (!NOTES.test(name)) this.#addFile(join(path, name), false);
      }
    }
  }

  #addSiblings(path: string): void {
    for (const name of this.#disk.listNames(dirname(path))) {
      const sibling = join(dirname(path), name);
      if (extname(name) !== "" && statIfPresent(sibling)?.isFile()) this.#addFile(sibling, false);
    }
  }

  #followMentions(file: string): void {
    const { directory, root, subject } = this.#scope;
    const mentions = this.#disk.readMentions(file);
    for (const entry of this.#otherEntries) {
      if (!mayImport(file, mentions, entry)) continue;
      this.#otherEntries.delete(entry);
      this.#addFile(entry, true);
    }
    if (mentions.reachesUp && subject.kind === "bin") this.#addFolder(findRepository(root) ?? root);

    // An import is relative to the file that a link leads to.
    const ancestors = listAncestors(dirname(toRealPath(file)));
    const bases = ancestors.filter((folder, index) => index === 0 || isWithin(folder, root));
    for (const mention of mentions.paths) {
      for (const base of subject.kind === "bin" ? [...bases, directory] : bases) {
        const path = this.#disk.resolveMention(base, mention);
        if (path !== null) this.#addMentioned(path, mention, file);
      }
      if (/\.[cm]?[jt]s$/.test(file) && /^[@\w]/.test(mention)) this.#addPackage(mention, ancestors);
    }
  }

  #addMentioned(path: string, mention: string, file: string): void {
    const isFolder = statIfPresent(path)?.isDirectory() === true;
    const isDependency =
      isFolder &&
      SETTINGS.test(basename(file)) &&
      [...this.#disk.listNames(path)].some((name) => PACKAGE_MANIFESTS.test(name));
    if (isDependency && !TOOL_FOLDERS.test(path)) this.#addFolder(path);
    // A system file such as /etc/node.json may be data, but /tmp and /usr/bin/env are not.
    const isOfMachine = mention.startsWith("/") && !this.#isOwn(path);
    if (isOfMachine && (isFolder || extname(path) === "" || NOTES.test(path))) return;
    if (isFolder && (isWithin(file, path) || !this.#isOwn(file))) return;
    this.#addNamed(path);
    if (/^\.\.?\/.*\w/.test(mention)) this.#addModuleFiles(path);
  }

  /** Elsewhere, only manifests and named files lead further, or the search would wander over the whole disk. */
  #isOwn(path: string): boolean {
    return isWithin(path, this.#scope.root) || isWithin(path, this.#scope.directory);
  }

  /** An import may omit the extension, or say `.js` for `.ts`. */
  #addModuleFiles(path: string): void {
    for (const name of this.#disk.listNames(dirname(path))) {
      if (getStem(name) === getStem(path)) this.#addNamed(join(dirname(path), name));
    }
  }

  /** A workspace links its own packages into `node_modules`. Any other is told by its version. */
  #addPackage(specifier: string, ancestors: readonly string[]): void {
    const name = /^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier;
    for (const ancestor of ancestors) {
      const link = this.#disk.resolveMention(join(ancestor, "node_modules"), name);
      if (link === null) continue;
      this.#addFile(join(link, "package.json"), false);
      this.#addNamed(toRealPath(link));
      return;
    }
  }
}

/** If the program is none of the project's nodes, or has a build of its owner's, it may be made from any of them. */
function listOtherEntries({ subject, root, path }: InputScope, disk: DiskCache): readonly string[] {
  const nodes = disk.listNodes(root);
  const own = nodes.find(({ entry, launch: { start, build } }) => {
    if (subject.build !== undefined) return build !== null && start.file === subject.file;
    return join(root, entry) === path || (resolve(root, start.file) === path && isGoProgram(path));
  });
  if (own === undefined) return [];
  // A second `main` in a Go package breaks its build.
  const entries = nodes.filter((node) => node !== own).map(({ entry }) => join(root, entry));
  return entries.filter((entry) => dirname(entry) !== path);
}

/** An import names the file and, unless that is beside or above the importer, its folder. Go cannot import a `main`. */
function mayImport(importer: string, { words }: Mentions, entry: string): boolean {
  if (entry.endsWith(".go") || !isSource(importer)) return false;
  const isNamed = (name: string): boolean => (name.match(/\w+/g) ?? []).every((word) => words.has(word));
  const isFileNamed = /^(index|__init__|mod)$/.test(getStem(entry)) || isNamed(getStem(entry));
  return isFileNamed && (isWithin(importer, dirname(entry)) || isNamed(basename(dirname(entry))));
}

function isCompiled(path: string): boolean {
  if (extname(path) !== "") return /\.(o|hi|class|beam)$/.test(path);
  return hasExecuteBit(path) && readHead(path, 16).includes("\0");
}

function getStem(path: string): string {
  return basename(path, extname(path));
}

function toRealPath(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}
