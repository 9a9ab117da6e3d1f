/** The templates that `glomers new` offers. Discovery uses this table to recognise their projects. */

export const languageNames = ["js", "ts", "python", "go", "ruby", "rust"] as const;

export type LanguageName = (typeof languageNames)[number];

/** A folder of `templates/`. `library` is TypeScript on our own packages. */
export type TemplateName = LanguageName | "library";

/** Paths are relative to the new folder, and commands run in it. */
export interface Language {
  readonly title: string;
  /** The node's source file. */
  readonly source: string;
  /** Returns the path of a node's template, relative to `templates/<language>`. */
  readonly templatePath: (nodeName: string) => string;
  /** The files that are the same for every workload. */
  readonly supportFiles: readonly string[];
  readonly commentMarker: "//" | "#";
  /** The file to pass to `--bin`. */
  readonly program: string;
  /** Null if the source file is the program. */
  readonly buildCommand: string | null;
  /** Null if the template has no unit test. */
  readonly unitTestCommand: string | null;
  /** The value for `--module`. Null if the language cannot run in virtual time. */
  readonly module: string | null;
}

/** Defines a language that needs no build. */
function scriptLanguage(
  title: string,
  extension: string,
  commentMarker: Language["commentMarker"],
  supportFiles: readonly string[],
  unitTestCommand: string,
): Language {
  const source = `node.${extension}`;
  return {
    title,
    source,
    templatePath: (nodeName) => `${nodeName}.${extension}`,
    supportFiles: [`maelstrom.${extension}`, ...supportFiles],
    commentMarker,
    program: source,
    buildCommand: null,
    unitTestCommand,
    module: null,
  };
}

// The `target` in tsconfig.json is a fixed year, so that `tsc` compiles decorators.
const TYPESCRIPT_FILES = ["node.test.js", ".gitignore", ".yarnrc.yml", "package.json", "tsconfig.json"];

const GO_LIBRARY_FILES = ["node.go", "message.go", "errors.go", "kv.go", "every.go", "go.mod"].map(
  (name) => `maelstrom/${name}`,
);

export const LANGUAGES: { readonly [name in LanguageName]: Language } = {
  js: { ...scriptLanguage("JavaScript", "mjs", "//", ["node.test.mjs"], "node --test"), module: "node.mjs" },
  ts: { ...scriptLanguage("TypeScript", "ts", "//", TYPESCRIPT_FILES, "node --test"), module: "node.ts" },
  python: {
    ...scriptLanguage("Python", "py", "#", ["node_test.py"], "python3 node_test.py"),
    module: "node.py",
  },
  go: {
    title: "Go",
    source: "main.go",
    templatePath: (nodeName) => `${nodeName}/main.go`,
    supportFiles: [...GO_LIBRARY_FILES, "main_test.go", "go.mod", ".gitignore"],
    commentMarker: "//",
    program: "node",
    buildCommand: "go build -o node .",
    unitTestCommand: "go test",
    module: "",
  },
  ruby: scriptLanguage("Ruby", "rb", "#", ["node_test.rb"], "ruby node_test.rb"),
  rust: {
    title: "Rust",
    source: "src/main.rs",
    templatePath: (nodeName) => `src/bin/${nodeName}.rs`,
    supportFiles: ["src/lib.rs", "tests/node.rs", "Cargo.toml", ".gitignore"],
    commentMarker: "//",
    program: "target/release/node",
    buildCommand: "cargo build --release",
    unitTestCommand: "cargo test",
    module: "",
  },
};

const LIBRARY: Language = {
  title: "TypeScript, on @gossip-glomers/protocol",
  source: "server.ts",
  templatePath: (nodeName) => `${nodeName}.ts`,
  supportFiles: [
    "bin.ts",
    "build.js",
    "package.json",
    "tsconfig.json",
    ".gitignore",
    ".npmrc",
    ".yarnrc.yml",
  ],
  commentMarker: "//",
  program: "bin.ts",
  buildCommand: null,
  unitTestCommand: null,
  module: "server.ts",
};

export const TEMPLATES: readonly Language[] = [...Object.values(LANGUAGES), LIBRARY];

export function getTemplate(name: TemplateName): Language {
  return name === "library" ? LIBRARY : LANGUAGES[name];
}

export const LIBRARY_PACKAGES: readonly string[] = ["protocol", "kv-client"];
