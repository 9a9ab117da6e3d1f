/** The packages that a user's code can import. */
import * as kvClient from "@gossip-glomers/kv-client";
import * as protocol from "@gossip-glomers/protocol";
import * as gossip from "@gossip-glomers/protocol/gossip";
import * as topology from "@gossip-glomers/protocol/topology";

const PACKAGES: ReadonlyMap<string, object> = new Map<string, object>([
  ["@gossip-glomers/protocol", protocol],
  ["@gossip-glomers/protocol/gossip", gossip],
  ["@gossip-glomers/protocol/topology", topology],
  ["@gossip-glomers/kv-client", kvClient],
]);

export const PACKAGE_NAMES: readonly string[] = [...PACKAGES.keys()];

/** Returns a package's exports, or null if the playground does not have it. */
export function findPackage(name: string): object | null {
  const found = PACKAGES.get(name);
  if (found === undefined) return null;
  return new Proxy(found, {
    get(exports, exportName) {
      // The compiler's interop helpers probe for `__esModule`.
      const isImport = typeof exportName === "string" && exportName !== "__esModule";
      // ES modules reject a missing import. In CommonJS it would be undefined, and fail obscurely later.
      if (isImport && !(exportName in exports))
        throw new ReferenceError(describeWrongImport(exportName, name));
      return Reflect.get(exports, exportName);
    },
  });
}

function describeWrongImport(name: string, packageName: string): string {
  const rightPackage = findPackageExporting(name);
  const advice = rightPackage === null ? "" : `: import it from "${rightPackage}"`;
  return `"${packageName}" does not export ${name}${advice}`;
}

/** Returns the package from which a name should be imported, or null if there is none. */
export function findPackageExporting(name: string): string | null {
  for (const [packageName, exports] of PACKAGES) {
    if (Object.hasOwn(exports, name)) return packageName;
  }
  return null;
}
