/** The lesson's help tabs. */
import type { JSX } from "preact";
import { REFERENCE, type ReferenceEntry } from "../lessons/reference.ts";
import { getExampleExchanges } from "../lessons/sources.ts";
import type { Step } from "../lessons/steps.ts";
import { Markup } from "./markup.tsx";

interface Props {
  readonly step: Step;
}

/** The API, beginning with the entries that this step needs. */
export function Reference({ step }: Props): JSX.Element {
  const isRelevant = ({ name }: ReferenceEntry): boolean => step.relevantApi.includes(name);
  const entries = [...REFERENCE.filter(isRelevant), ...REFERENCE.filter((entry) => !isRelevant(entry))];
  return (
    <dl class="reference">
      {entries.map(({ name, parameters, description, example }) => (
        <div key={name}>
          <dt>
            <code>
              <b>{name}</b>
              {parameters}
            </code>
          </dt>
          <dd>
            <Markup text={description} />
            {example !== undefined && <pre>{example}</pre>}
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** The JSON bodies of the workload's requests and replies. */
export function ExampleMessages({ step }: Props): JSX.Element {
  return (
    <>
      <p>Client requests, and the replies that your node must send:</p>
      <dl class="messages">
        {getExampleExchanges(step).map(([request, reply], index) => (
          <div key={index}>
            <dt>
              <code>{JSON.stringify(request)}</code>
            </dt>
            <dd>
              <code>{JSON.stringify(reply)}</code>
            </dd>
          </div>
        ))}
      </dl>
    </>
  );
}
