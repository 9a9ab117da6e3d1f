import { useEffect, useState } from "preact/hooks";
import { readDroppedFiles } from "../upload/read-upload.ts";
import type { UploadedFiles } from "../upload/uploaded-files.ts";

export interface UploadState {
  /** Null unless an uploaded run is open. Rejects if the files cannot be read. */
  readonly upload: Promise<UploadedFiles> | null;
  readonly openUpload: (upload: Promise<UploadedFiles>) => void;
  readonly closeUpload: () => void;
}

/** Holds the files that the user has opened, and accepts files that are dropped anywhere on the page. */
export function useUpload(onOpen: () => void = () => {}): UploadState {
  const [upload, setUpload] = useState<Promise<UploadedFiles> | null>(null);
  const openUpload = (files: Promise<UploadedFiles>): void => {
    // Prevent an unhandled rejection. `UploadedRun` displays the error, but only after the next render.
    files.catch(() => {});
    setUpload(files);
    onOpen();
  };
  useEffect(() => {
    // By default, the browser would navigate to a dropped file.
    const acceptFiles = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes("Files") === true) event.preventDefault();
    };
    const onDrop = (event: DragEvent): void => {
      acceptFiles(event);
      if (event.defaultPrevented && event.dataTransfer !== null)
        openUpload(readDroppedFiles(event.dataTransfer));
    };
    addEventListener("dragover", acceptFiles);
    addEventListener("drop", onDrop);
    return () => {
      removeEventListener("dragover", acceptFiles);
      removeEventListener("drop", onDrop);
    };
  }, []);
  return { upload, openUpload, closeUpload: () => setUpload(null) };
}
