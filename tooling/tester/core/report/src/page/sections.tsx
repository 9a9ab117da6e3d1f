/** The short sections below the timeline: metrics, commands and the list of all findings. */
import { type Finding, nameAnomaly } from "@gossip-glomers/diagnostics";
import { Fragment, type JSX } from "preact";
import { useState } from "preact/hooks";
import type { CommandHint, FigureTable, Limit } from "../page-data.ts";
import { clamp } from "./geometry.ts";

export function FiguresSection({ heading, rows }: FigureTable): JSX.Element {
  return (
    <section class="figures">
      <h2>{heading}</h2>
      <table>
        <tbody>
          {rows.map(({ label, text, limit }) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              <td class="number">{text}</td>
              <td class="limit">
                {limit !== undefined && (
                  <>
                    <LimitBar {...limit} />
                    limit {limit.text}
                    {!limit.isMet && <span class="bad">, missed</span>}
                  </>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Bar lengths in CSS pixels. A bar that exceeds the limit is cut off just past the limit mark. */
const BAR_LENGTH = { min: 2, atLimit: 150, max: 159 };

function LimitBar({ fraction, isMet }: Limit): JSX.Element {
  const length = clamp(fraction * BAR_LENGTH.atLimit, BAR_LENGTH.min, BAR_LENGTH.max);
  return (
    <svg width="160" height="16" aria-hidden="true">
      <path stroke="var(--hairline)" d={`M0 8H${BAR_LENGTH.atLimit}`} />
      <path stroke={isMet ? "var(--ink)" : "var(--bad)"} stroke-width={7} d={`M0 8H${length}`} />
      <path stroke="var(--ink)" stroke-width={1.5} d={`M${BAR_LENGTH.atLimit} 2V14`} />
    </svg>
  );
}

interface CommandProps {
  readonly heading: string;
  readonly hint: CommandHint;
}

export function CommandSection({ heading, hint: { command, note } }: CommandProps): JSX.Element {
  const [isCopied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(command);
      setCopied(true);
    } catch {
      // The browser may deny access to the clipboard. The command can still be selected by hand.
      setCopied(false);
    }
  };
  return (
    <section>
      <h2>{heading}</h2>
      <div class="command-box">
        <code>
          {/* Each word is a block, or the browser would wrap after the dashes of an option. */}
          {command.split(" ").map((word, index) => (
            <Fragment key={index}>
              <span>{word}</span>{" "}
            </Fragment>
          ))}
        </code>
        {/* The clipboard exists only in secure contexts: files, localhost and HTTPS. */}
        {navigator.clipboard !== undefined && (
          <button type="button" onClick={copy}>
            {isCopied ? "copied" : "copy"}
          </button>
        )}
      </div>
      <p class="lead">{note}</p>
    </section>
  );
}

export function FindingsSection({ findings }: { readonly findings: readonly Finding[] }): JSX.Element | null {
  if (findings.length === 0) return null;
  return (
    <section>
      <h2>Findings</h2>
      {findings.map(({ kind, severity, summary, details }, index) => (
        <div class="finding" key={index}>
          <p>
            <b class={severity === "error" ? "bad" : ""}>{severity}</b> {summary}{" "}
            <code>{nameAnomaly(kind)}</code>
          </p>
          {details.length > 0 && <pre>{details.join("\n")}</pre>}
        </div>
      ))}
    </section>
  );
}
