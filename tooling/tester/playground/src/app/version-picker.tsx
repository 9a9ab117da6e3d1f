/** A dialog that lists the user's versions of a step, and shows the selected one before it is restored. */
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Origin, Version } from "../workspace/saved-work.ts";

interface Props {
  /** Newest first. */
  readonly versions: readonly Version[];
  readonly passedCode: readonly string[];
  readonly onRestore: (code: string) => void;
  readonly onClose: () => void;
}

const LABELS: Readonly<Record<Origin, string>> = {
  own: "Your code",
  solution: "Our solution, edited",
  link: "Code from a link, edited",
};

export function VersionPicker({ versions, passedCode, onRestore, onClose }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  // Prefer the user's own code to a newer edit of the solution, which is often only a stray keystroke.
  const [selected, setSelected] = useState(versions.find(({ origin }) => origin === "own") ?? versions[0]);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector<HTMLElement>(":checked")?.focus();
  }, []);

  const restore = (event: Event): void => {
    event.preventDefault();
    dialog.current?.close();
    if (selected !== undefined) onRestore(selected.code);
  };
  return (
    <dialog class="version-picker" aria-labelledby="version-picker-title" ref={dialog} onClose={onClose}>
      <form onSubmit={restore}>
        <h2 id="version-picker-title">Restore my code</h2>
        <div class="versions" role="radiogroup" aria-label="Versions">
          {versions.map((version) => (
            <label key={version.code}>
              <input
                type="radio"
                name="version"
                checked={version.code === selected?.code}
                onChange={() => setSelected(version)}
              />
              <span>
                <b>{LABELS[version.origin]}</b> {formatTime(version.editedAt)}
                {passedCode.includes(version.code) && ", solved the step"}
              </span>
            </label>
          ))}
        </div>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the code */}
        <pre tabIndex={0}>{selected?.code}</pre>
        <p>
          <span>If you have edited the current code, it is kept as a version too.</span>
          <button type="button" class="secondary" onClick={() => dialog.current?.close()}>
            Cancel
          </button>
          <button type="submit" class="primary">
            Restore this version
          </button>
        </p>
      </form>
    </dialog>
  );
}

function formatTime(editedAt: number | null): string {
  if (editedAt === null) return "Saved earlier";
  return new Date(editedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" });
}
