/** Says that the page shows a link, and warns if the browser does not save it. */
import type { JSX } from "preact";
import type { LinkStatus } from "../workspace/load-workspace.ts";

interface Props {
  readonly link: LinkStatus | null;
  readonly isSavingRefused: boolean;
  readonly onLeaveLink: () => void;
}

export function CodeNotices({ link, isSavingRefused, onLeaveLink }: Props): JSX.Element {
  return (
    <>
      {isSavingRefused && (
        <p class="notice problem" role="alert">
          <span>
            <b>The playground cannot save your work.</b> This browser’s storage is full or blocked. Your code
            and its earlier versions last until you close or reload this tab. <b>Download project</b> saves
            only the code in the editor, so first restore the version that you want to keep.
          </span>
        </p>
      )}
      {link === "damaged" && (
        <p class="notice problem" role="alert">
          <span>
            <b>This link is damaged.</b> Check that you copied all of it. The page shows your own work
            instead.
          </span>
        </p>
      )}
      {link === "newer" && (
        <p class="notice problem" role="alert">
          <span>
            <b>This link needs a newer playground.</b> The page shows your own work instead.
          </span>
        </p>
      )}
      {link === "opened" && (
        <p class="notice">
          <span>
            <b>You opened a link.</b> Your own code and settings are unchanged, and edits are saved as a
            separate version.
          </span>
          <button type="button" class="link" onClick={onLeaveLink}>
            Back to my code
          </button>
        </p>
      )}
    </>
  );
}
