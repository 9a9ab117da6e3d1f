/** A table of message outcomes, by message type. */
import { countConversation } from "@gossip-glomers/diagnostics";
import type { Run } from "@gossip-glomers/trace";
import type { JSX } from "preact";
import { CONVERSATION_HEADINGS, listConversationCells } from "../summary/conversation-cells.ts";

/** The table scrolls, so it has more room than the terminal's. */
const MAX_TYPE_LENGTH = 80;

export function ConversationSection({ run }: { readonly run: Run }): JSX.Element | null {
  const rows = countConversation(run);
  if (rows.length === 0) return null;
  return (
    <section id="conversation">
      <h2>Messages by type</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys must be able to scroll it on a phone */}
      <div class="scrolls" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {CONVERSATION_HEADINGS.map((heading) => (
                <th scope="col" key={heading}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index}>
                {listConversationCells(row, MAX_TYPE_LENGTH).map(({ text, isNotable }, column) => (
                  <td key={column}>{isNotable ? <b>{text}</b> : text}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
