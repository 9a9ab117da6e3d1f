/** Writes the libraries' API as Markdown, from their built declarations. Each entry point gets one page. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Application, Converter, ReflectionKind, type TypeDocOptions } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { root } from "../src/documents.ts";

/** The order of the `@category` tags in the libraries' doc comments. */
const CATEGORIES = [
  "Defining messages",
  "Handling requests",
  "Sending requests",
  "Handling errors",
  "Timers, logging and the runtime",
  "Workloads and services",
  "Creating a client",
  "Reading and writing",
  "*",
  "Generated message types",
  "Utilities",
];

interface Manifest {
  readonly exports: Readonly<Record<string, { readonly types?: string }>>;
}

function listEntryPoints(library: string): string[] {
  const folder = join(root, "packages", library);
  const { exports }: Manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  // Skip the other exports: JSON files, a side-effect-only module and the internal entry points.
  return Object.values(exports).flatMap(({ types }) =>
    types?.endsWith("/index.d.ts") && !types.includes("/internal/") ? [join(folder, types)] : [],
  );
}

export async function writeApi(folder: string): Promise<void> {
  const options: TypeDocOptions & PluginOptions = {
    name: "API",
    entryPoints: ["protocol", "kv-client"].flatMap(listEntryPoints),
    tsconfig: join(import.meta.dirname, "../tsconfig.api.json"),
    plugin: ["typedoc-plugin-markdown"],
    out: folder,
    readme: "none",
    disableSources: true,
    excludeExternals: true,
    skipErrorChecking: true,
    validation: { notExported: false },
    router: "module",
    hidePageHeader: true,
    hideBreadcrumbs: true,
    useCodeBlocks: true,
    parametersFormat: "table",
    interfacePropertiesFormat: "table",
    classPropertiesFormat: "table",
    typeDeclarationFormat: "table",
    tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true },
    indexFormat: "table",
    // Link to TypeDoc's own anchors, because VitePress uses different suffixes for colliding names such as
    // `message` and `Message`. The prefix keeps these anchors distinct from VitePress's heading ids.
    useHTMLAnchors: true,
    anchorPrefix: "api-",
    blockTagsPreserveOrder: ["@example"],
    // `Node` is tagged `@category none`, and its methods `@group none`. These tags list them first and add
    // them to the page outline.
    categoryOrder: CATEGORIES,
    defaultCategory: "Utilities",
    groupOrder: ["Functions", "Classes", "Accessors", "Properties", "Constructors", "Methods", "*"],
    sort: ["kind", "source-order", "alphabetical-ignoring-documents"],
    kindSortOrder: ["Class", "Function", "Variable", "Interface", "TypeAlias"],
    sortEntryPoints: false,
    logLevel: "Warn",
  };
  const app = await Application.bootstrapWithPlugins(options);
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    // Remove `/dist`, because TypeDoc names modules by folder, as in `protocol/dist/gossip`.
    for (const module of project.getChildrenByKind(ReflectionKind.Module)) {
      module.name = module.name.replace("/dist", "");
    }
  });
  const project = await app.convert();
  if (project !== undefined) {
    app.validate(project);
    await app.generateOutputs(project);
  }
  if (app.logger.hasErrors() || app.logger.hasWarnings()) {
    throw new Error("The API reference is incomplete. Fix the doc comments that TypeDoc names above.");
  }
}
