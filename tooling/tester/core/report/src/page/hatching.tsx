import type { JSX } from "preact";

/** An SVG pattern of diagonal lines, which marks a partition. */
export function Hatching({ id }: { readonly id: string }): JSX.Element {
  return (
    <pattern id={id} width="10" height="10" patternUnits="userSpaceOnUse">
      <path fill="var(--cut)" d="M0 0H10V10H0z" />
      <path stroke="var(--hatch)" stroke-width="1" d="M-1 1L1 -1M0 10L10 0M9 11L11 9" />
    </pattern>
  );
}
