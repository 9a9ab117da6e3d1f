/**
 * The features that need virtual time. A process uses the machine's real disk and clock, and cannot be
 * stopped at an exact point in a handler.
 */
import { OptionError } from "./option.ts";
import type { TestOptions } from "./resolved-options.ts";

type FaultOptions = Pick<TestOptions, "faults" | "aim" | "movingCut" | "briefFaults" | "script">;

const POWER_LOSS = "The fault power-loss";

/**
 * Names the first feature of a test that needs virtual time, or returns null if the test can run in real
 * time.
 */
export function findVirtualTimeFeature({
  faults,
  aim,
  movingCut,
  briefFaults,
  script,
}: FaultOptions): string | null {
  const scripted = script?.faults ?? [];
  const fault = findVirtualTimeFault([...faults, ...scripted.map(({ verb }) => verb)]);
  if (fault !== null) return fault;
  if (scripted.some(({ point }) => point !== undefined)) return "A kill at an event";
  if (aim) return "--aim";
  if (movingCut) return "--moving-cut";
  return briefFaults ? "--brief-faults" : null;
}

/** @throws {OptionError} if the test needs virtual time */
export function assertPossibleInRealTime(options: FaultOptions): void {
  rejectFeature(findVirtualTimeFeature(options));
}

/** @throws {OptionError} for `power-loss` or `clock` */
export function assertFaultsPossibleInRealTime(faults: readonly string[]): void {
  rejectFeature(findVirtualTimeFault(faults));
}

function findVirtualTimeFault(faults: readonly string[]): string | null {
  if (faults.includes("power-loss")) return POWER_LOSS;
  return faults.includes("clock") ? "The fault clock" : null;
}

function rejectFeature(feature: string | null): void {
  if (feature === null) return;
  const languages =
    feature === POWER_LOSS
      ? "Go, JavaScript or TypeScript. Python and Rust have no simulated disk, so test them with the fault kill"
      : "Go, JavaScript, TypeScript, Python or Rust";
  throw new OptionError(
    `${feature} needs virtual time. Instead of --bin, use --module with the source of a program in ${languages}`,
  );
}
