import type { JSX } from "preact";

export function CheckMark(): JSX.Element {
  return (
    <svg class="check-mark" width="12" height="10" role="img" aria-label="solved">
      <path d="M1.5 5.5l3 3L10.5 1.5" />
    </svg>
  );
}
