import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { readChosenFiles } from "../upload/read-upload.ts";
import type { UploadedFiles } from "../upload/uploaded-files.ts";

interface Props {
  readonly onUpload: (upload: Promise<UploadedFiles>) => void;
}

/**
 * Opens a run that was made elsewhere. A file dialog offers either folders or files, so a menu asks which.
 */
export function OpenRun({ onUpload }: Props): JSX.Element {
  const menu = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const openDialog = (kind: "folder" | "files"): void => {
    if (input.current === null) return;
    input.current.webkitdirectory = kind === "folder";
    // Otherwise, choosing the same run again would fire no change event.
    input.current.value = "";
    input.current.click();
  };
  return (
    <>
      <button type="button" popovertarget="open-run">
        Open a run
      </button>
      <div id="open-run" popover="auto" ref={menu}>
        <button type="button" onClick={() => openDialog("folder")}>
          Choose a folder
        </button>
        <button type="button" onClick={() => openDialog("files")}>
          Choose files or an archive
        </button>
        <p>Or drop the files anywhere on the page. Nothing is uploaded.</p>
        <input
          type="file"
          multiple
          hidden
          ref={input}
          onChange={({ currentTarget: { files } }) => {
            if (files === null || files.length === 0) return;
            menu.current?.hidePopover();
            onUpload(readChosenFiles(files));
          }}
        />
      </div>
    </>
  );
}
