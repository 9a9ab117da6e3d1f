/**
 * Replaces the editor when the node is a program on disk. Shows the program's name, and commands to test it.
 */

import { shellQuote } from "@gossip-glomers/engine";
import type { JSX } from "preact";
import type { Step } from "../lessons/steps.ts";
import type { Program } from "../runner/program-runner.ts";

interface ProgramPanelProps {
  readonly program: Program;
  readonly step: Step;
  readonly repeatCommand: string | undefined;
  /** Whether the user has asked for the official test. They may have changed its options since. */
  readonly isOfficialTest: boolean;
  readonly hasOfficialOptions: boolean;
  readonly onToggleOfficialTest: () => void;
}

export function ProgramPanel(props: ProgramPanelProps): JSX.Element {
  const { program, step, repeatCommand, isOfficialTest, onToggleOfficialTest } = props;
  return (
    <section class="program" aria-label="Program">
      <h2>{program.name}</h2>
      <p>
        {program.kind === "bin"
          ? "The test reruns whenever you save a script or rebuild a compiled program."
          : "The test reruns whenever you save. Virtual time ignores processing time, so the official limits must be checked in real time."}{" "}
        To test a different challenge, select it at the top.
      </p>
      <p>
        {describeTest(props)}{" "}
        <button type="button" class="link" onClick={onToggleOfficialTest}>
          {isOfficialTest ? "Back to the short run" : "Run the official test"}
        </button>
      </p>
      <p>To run the official test in a terminal:</p>
      <pre>{`${program.cliName} challenges ${step.id} --${program.kind} ${shellQuote(program.name)}`}</pre>
      {repeatCommand !== undefined && (
        <>
          <p>To repeat the last run:</p>
          <pre>{repeatCommand}</pre>
        </>
      )}
    </section>
  );
}

function describeTest({ isOfficialTest, hasOfficialOptions }: ProgramPanelProps): string {
  if (!isOfficialTest) return "This is a short run.";
  return hasOfficialOptions
    ? "This is the challenge’s official test."
    : "This is the official test, with your changes.";
}
