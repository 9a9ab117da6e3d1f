/** Collects the files from a drop or a file dialog, including those inside folders. */
import { type NamedFile, unpackFiles } from "./unpack.ts";
import type { UploadedFiles } from "./uploaded-files.ts";

/** Only Chromium has this method. */
interface DroppedItem extends DataTransferItem {
  getAsFileSystemHandle?(): Promise<FileSystemHandle | null>;
}

const UNREADABLE_FOLDER =
  "This browser does not let the page read a folder that is dropped. Choose the folder with “Open a run”, or pack it and drop the archive: tar czhf run.tgz store/latest";

export function readChosenFiles(files: FileList): Promise<UploadedFiles> {
  return unpackFiles([...files].map((file) => ({ path: file.webkitRelativePath || file.name, file })));
}

export async function readDroppedFiles({ items }: DataTransfer): Promise<UploadedFiles> {
  // The browser invalidates the items when the event ends, so all of them are opened before the first await.
  const filesByItem = await Promise.all([...items].map(listItemFiles));
  return unpackFiles(filesByItem.flat());
}

async function listItemFiles(item: DroppedItem): Promise<readonly NamedFile[]> {
  const entry = item.webkitGetAsEntry();
  if (entry?.isDirectory !== true) {
    const file = item.getAsFile();
    return file === null ? [] : [{ path: file.name, file }];
  }
  if (location.protocol !== "file:") return listEntryFiles(entry);
  // On a `file:` page, Chromium can read a folder only through a handle, and other browsers only as an entry.
  const handle = await item.getAsFileSystemHandle?.();
  if (handle instanceof FileSystemDirectoryHandle) return listHandleFiles(handle, handle.name);
  return listEntryFiles(entry).catch(() => {
    throw new Error(UNREADABLE_FOLDER);
  });
}

async function listEntryFiles(entry: FileSystemEntry): Promise<readonly NamedFile[]> {
  if (isFileEntry(entry)) {
    const file = await new Promise<File>((resolve, reject) => entry.file(resolve, reject));
    return [{ path: entry.fullPath.replace(/^\//, ""), file }];
  }
  if (!isDirectoryEntry(entry)) return [];
  const reader = entry.createReader();
  const files: NamedFile[] = [];
  // The reader returns up to 100 entries per call, and an empty batch at the end.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (batch.length === 0) return files;
    const filesByEntry = await Promise.all(batch.map(listEntryFiles));
    files.push(...filesByEntry.flat());
  }
}

async function listHandleFiles(
  folder: FileSystemDirectoryHandle,
  folderPath: string,
): Promise<readonly NamedFile[]> {
  const files: NamedFile[] = [];
  for await (const child of folder.values()) {
    const path = `${folderPath}/${child.name}`;
    if (child instanceof FileSystemDirectoryHandle) files.push(...(await listHandleFiles(child, path)));
    else if (child instanceof FileSystemFileHandle) files.push({ path, file: await child.getFile() });
  }
  return files;
}

function isFileEntry(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}

function isDirectoryEntry(entry: FileSystemEntry): entry is FileSystemDirectoryEntry {
  return entry.isDirectory;
}
