/**
 * The known releases of Maelstrom, with their download URLs and checksums.
 *
 * An archive contains code that we run, so its checksum is listed only if several independent publishers
 * agree on it. For any other version the user must supply one. The checksums of the unpacked files are used
 * later to verify an installation.
 */

export interface Release {
  /** Maelstrom's git tag, without the `v`. */
  readonly version: string;
  /** The checksum of the archive. */
  readonly sha256: string;
  /** Null if the checksums of the files are not published. */
  readonly files: ReleaseFiles | null;
}

/** The SHA-256 checksums of the launcher script and of the jar that it starts. */
export interface ReleaseFiles {
  readonly launcher: string;
  readonly jar: string;
}

export const officialReleases = "https://github.com/jepsen-io/maelstrom/releases/download";

/** The URL of a version's archive, on the official site or on a mirror with the same layout. */
export function releaseUrl(version: string, base: string = officialReleases): string {
  return `${base.replace(/\/+$/, "")}/v${version}/maelstrom.tar.bz2`;
}

/** The release that `glomers maelstrom install` installs. */
export const defaultRelease: Release = {
  version: "0.2.4",
  sha256: "301ec71d6b12af0d765edb413f5cf5aa1046b5609bd4e31376a0b549548e5799",
  files: {
    launcher: "aba82f628ca088d25e8952c2c49834565406b9239d1c79953a54bf2c26cfdf20",
    jar: "7d35db06546a737134a4dd4eb3b7dfb0955537df992d922d18cc716080853f67",
  },
};

/** The releases that can be installed without `--sha256`. */
export const knownReleases: readonly Release[] = [
  defaultRelease,
  {
    version: "0.2.3",
    sha256: "2124b6aa66b5dfd273f5e0f12c9bd42e4a8365ebb5bf2c7da2de2e3b42c8561a",
    files: {
      launcher: "62d045d4e85f691290c19eb4aea6ce5913e71afb2f158b16acda972b0a54f37a",
      jar: "b43f4c2ea569da1d66ca74e26ca8ea4430dfc29195e97144b2d0b4f3f6cafa1c",
    },
  },
];

/**
 * Looks up the release to install.
 *
 * @param sha256 - the archive's checksum as given by the user; if null, the version must be a known one
 * @returns the release, or an error message that begins with "Must be"
 */
export function releaseNamed(version: string, sha256: string | null): Release | string {
  const known = knownReleases.find((release) => release.version === version);
  if (known === undefined) {
    if (sha256 !== null) return { version, sha256, files: null };
    const versions = knownReleases.map((release) => release.version).join(" or ");
    return `Must be ${versions}, or have its archive's checksum in --sha256`;
  }
  if (sha256 === null || sha256 === known.sha256) return known;
  return `Must be ${known.sha256} for version ${version}, as confirmed by several publishers`;
}
