/** The files and directories of a disk in memory. */

export interface FileInode {
  readonly kind: "file";
  readonly id: number;
  modifiedAtMs: number;
  /** The content is the first `size` bytes. The rest is zero, and lets appends run in amortized O(1). */
  buffer: Uint8Array;
  size: number;
  /** The path of a real file that holds the content instead of `buffer`, until the node first changes it. */
  original?: string | undefined;
  /** The file's space is freed when it has neither a name nor an open descriptor. */
  linkCount: number;
  openCount: number;
  /** The changes since the last `fsync`, oldest first. */
  readonly unsynced: FileChange[];
}

export interface DirectoryInode {
  readonly kind: "directory";
  readonly id: number;
  modifiedAtMs: number;
  readonly entries: Map<string, Inode>;
  /** Set if this directory mirrors a real folder. */
  readonly original?: {
    readonly path: string;
    /** We never repeat a lookup on the real disk, because an entry that the node removed would reappear. */
    readonly namesLookedUp: Set<string>;
  };
}

export type Inode = FileInode | DirectoryInode;

/** A write or a truncation, with all that is needed to undo it. */
export interface FileChange {
  readonly position: number;
  /** The number of bytes written. 0 for a truncation. */
  readonly length: number;
  readonly oldSize: number;
  /** The bytes that this change overwrote or truncated. They started at `position`. */
  readonly oldBytes: Uint8Array;
}
