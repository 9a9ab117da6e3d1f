/** The buttons of the top bar: open a run, share a link, and download the node as a project. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { documentParsed, readEmbedded } from "../embedded.ts";
import type { Step } from "../lessons/steps.ts";
import { getProjectName, zipProject } from "../lessons/take-home.ts";
import type { UploadedFiles } from "../upload/uploaded-files.ts";
import { encodeLink } from "../workspace/share-link.ts";
import type { Workspace } from "../workspace/workspace.ts";
import { OpenRun } from "./open-run.tsx";

const STATUS_DURATION_MS = 4000;

interface Props {
  readonly workspace: Workspace;
  readonly step: Step;
  readonly onShare: (hash: string) => void;
  readonly onUpload: (upload: Promise<UploadedFiles>) => void;
}

export function Actions({ workspace, step, onShare, onUpload }: Props): JSX.Element {
  const [status, setStatus] = useState("");
  useEffect(() => {
    const timer = setTimeout(() => setStatus(""), STATUS_DURATION_MS);
    return () => clearTimeout(timer);
  }, [status]);

  const share = async (): Promise<void> => {
    const hash = await encodeLink(workspace);
    history.replaceState(null, "", hash);
    onShare(hash);
    const isCopied = await copyToClipboard(location.href);
    setStatus(isCopied ? "Link copied" : "The link is in the address bar");
  };
  const takeHome = async (): Promise<void> => {
    await documentParsed;
    const zip = zipProject(workspace.code, step, JSON.parse(readEmbedded("project")));
    downloadZip(zip, `${getProjectName(step)}.zip`);
  };
  // The site's build adds this element. Elsewhere, there is no manual to link to.
  const manualUrl = document.querySelector<HTMLLinkElement>('link[rel="help"]')?.href;
  return (
    <span class="actions">
      <i role="status">{status}</i>
      {manualUrl !== undefined && <a href={manualUrl}>Manual</a>}
      <OpenRun onUpload={onUpload} />
      <button type="button" onClick={share}>
        Share
      </button>
      <button type="button" title="Download this node to continue in a terminal" onClick={takeHome}>
        Download<span class="wide-only"> project</span>
      </button>
    </span>
  );
}

/** Returns whether it succeeded. Only a secure context has a clipboard, and the browser may deny access. */
async function copyToClipboard(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

function downloadZip(bytes: Uint8Array<ArrayBuffer>, fileName: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([bytes], { type: "application/zip" }));
  link.download = fileName;
  link.click();
  URL.revokeObjectURL(link.href);
}
