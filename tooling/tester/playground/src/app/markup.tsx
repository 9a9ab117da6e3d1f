/**
 * Renders the markup of the lessons' texts:
 *
 *     `node.send`    code
 *     *partition*    a term, where it is defined
 *     [Drag it.]     text that is shown only when the run is visible beside the lesson
 */
import type { JSX } from "preact";

const MARKED_SPAN = /(`[^`]+`|\*[^*]+\*|\[[^\]]+\])/;

export function Markup({ text }: { readonly text: string }): JSX.Element {
  return <>{text.split(MARKED_SPAN).map(renderSpan)}</>;
}

function renderSpan(span: string, index: number): JSX.Element | string {
  const content = span.slice(1, -1);
  switch (span[0]) {
    case "`":
      return <code key={index}>{content}</code>;
    case "*":
      return <dfn key={index}>{content}</dfn>;
    case "[":
      return (
        <span key={index} class="beside-run">
          {content}
        </span>
      );
    default:
      return span;
  }
}

/** Each line is an element of its own, so that it can wrap with a hanging indent. */
export function CodeBlock({ code }: { readonly code: string }): JSX.Element {
  return (
    <pre class="code-block">
      {code.split("\n").map((line, index) => (
        <span key={index}>{`${line}\n`}</span>
      ))}
    </pre>
  );
}
