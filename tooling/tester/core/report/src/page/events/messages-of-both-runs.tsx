/**
 * The table of messages on a page with two diagrams. Each run numbers its own messages, so the table has to
 * switch.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import type { JSX } from "preact";
import { useContext } from "preact/hooks";
import { listStepMessages } from "../../code/failure.ts";
import type { ShrunkPage } from "../../page-data.ts";
import { Sources } from "../sources.ts";
import { useShrunkRun } from "../use-shrunk-run.ts";
import { MessageSection, type MessageSectionProps } from "./message-section.tsx";

const RUN_NAMES = ["shrunk", "original"] as const;

export type RunName = (typeof RUN_NAMES)[number];

export interface RunChoice {
  readonly shrunk: ShrunkPage;
  /** The selected step of the shrunk run's diagram. */
  readonly shrunkStep: StoryStep | null;
  readonly activeRun: RunName;
  readonly onActivate: (name: RunName) => void;
}

interface Props extends RunChoice {
  readonly original: MessageSectionProps;
}

export function MessagesOfBothRuns({
  shrunk,
  shrunkStep,
  activeRun,
  onActivate,
  original,
}: Props): JSX.Element {
  const { run, correctSource } = useShrunkRun(shrunk);
  const correctOriginalSource = useContext(Sources);
  const [followedId = null] = shrunkStep === null ? [] : listStepMessages(shrunkStep, run);
  const isShrunk = activeRun === "shrunk";
  // The timeline shows the original run, so the shrunk run's table has no link to it.
  const table = isShrunk ? { run, followedId, window: null, onShowTime: null } : original;
  return (
    <Sources.Provider value={isShrunk ? correctSource : correctOriginalSource}>
      <MessageSection {...table}>
        <p class="after choices">
          {RUN_NAMES.map((name) => (
            <button
              type="button"
              class="link"
              key={name}
              aria-pressed={name === activeRun}
              onClick={() => onActivate(name)}
            >
              In the {name} run
            </button>
          ))}
        </p>
      </MessageSection>
    </Sources.Provider>
  );
}
