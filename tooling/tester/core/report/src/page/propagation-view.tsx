/** Shows how one value spread through the cluster, with links that choose another sample value. */

import { type Propagation, renderPropagation, type SampleValue } from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import type { PageData } from "../page-data.ts";
import { PropagationDiagram } from "./propagation-diagram.tsx";
import { type SelectionHandler, toSampleValue } from "./selection.ts";

interface PropagationViewProps {
  readonly data: PageData;
  readonly onSelect: SelectionHandler;
  readonly propagation: Propagation;
  readonly samples: readonly SampleValue[];
  /** The text above the chart, which the caption must not repeat. */
  readonly cause: string;
}

export function PropagationView({
  propagation,
  samples,
  cause,
  data,
  onSelect,
}: PropagationViewProps): JSX.Element {
  const caption = renderPropagation(propagation);
  return (
    <>
      <p class="after choices">
        <span>Follow one value:</span>
        {samples.map(({ name, value }) => (
          <button
            type="button"
            class="link"
            key={name}
            aria-pressed={value === propagation.value}
            onClick={() => onSelect(toSampleValue(String(value)))}
          >
            {value} ({name})
          </button>
        ))}
      </p>
      {!cause.includes(caption) && <p class="after">{caption}</p>}
      <PropagationDiagram propagation={propagation} data={data} />
    </>
  );
}
