/** Builds each of Node's clock APIs from a function that reads the time. All hosts share this code. */
import { type Nanoseconds, NS_PER_SECOND } from "@gossip-glomers/trace";

/** Returns whole Unix milliseconds, or undefined if the caller should see the real time. */
type ReadWallClock = () => number | undefined;

/** Makes a proxy of `Date` read the given clock. The caller must replace `Date.now`. */
export function createDateHandler(now: ReadWallClock): ProxyHandler<DateConstructor> {
  function addTime(args: readonly unknown[]): readonly unknown[] {
    const time = args.length === 0 ? now() : undefined;
    return time === undefined ? args : [time];
  }
  return {
    apply: (target) => String(Reflect.construct(target, addTime([]))),
    construct: (target, args, newTarget) => Reflect.construct(target, addTime(args), newTarget),
  };
}

/** Makes a proxy of `Intl.DateTimeFormat` format the given clock's time when it gets no date. */
export function createDateFormatHandler(now: ReadWallClock): ProxyHandler<typeof Intl.DateTimeFormat> {
  function adapt(formatter: object): object {
    for (const key of ["format", "formatToParts"]) {
      const method = Reflect.get(formatter, key);
      const value = (date: unknown = now(), ...rest: unknown[]) => method.call(formatter, date, ...rest);
      Object.defineProperty(formatter, key, { value, writable: true, configurable: true });
    }
    return formatter;
  }
  return {
    apply: (target, _, args) => adapt(Reflect.construct(target, args)),
    construct: (target, args, newTarget) =>
      setConstructor(adapt(Reflect.construct(target, args, newTarget)), newTarget),
  };
}

/**
 * Makes a proxy of `Event` or `CustomEvent` take `timeStamp` from the given clock.
 * @param now - replaces `performance.now`. Returns undefined if the caller should see the real time.
 */
export function createEventHandler<Class extends typeof Event>(
  now: () => number | undefined,
): ProxyHandler<Class> {
  return {
    construct(target, args, newTarget) {
      const event: Event = Reflect.construct(target, args, newTarget);
      const value = now() ?? event.timeStamp;
      Object.defineProperty(event, "timeStamp", { value, writable: true, configurable: true });
      return setConstructor(event, newTarget);
    },
  };
}

/** An instance would otherwise inherit the real class as its `constructor`, which is not equal to the proxy. */
function setConstructor(instance: object, value: object): object {
  return Object.defineProperty(instance, "constructor", { value, writable: true, configurable: true });
}

/** Returns a replacement for `Temporal.Now`. */
export function createTemporalNow(temporal: unknown, now: () => number): object {
  const { Instant, Now } = Object(temporal);
  const { timeZoneId } = Now;
  const instant = () => Instant.fromEpochMilliseconds(now());
  const zonedDateTimeISO = (zone: unknown = timeZoneId()) => instant().toZonedDateTimeISO(zone);
  return {
    instant,
    timeZoneId,
    zonedDateTimeISO,
    plainDateTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainTime(),
  };
}

export interface Hrtime {
  (since?: readonly number[]): readonly number[];
  bigint(): bigint;
}

/** @param readClock - returns whole nanoseconds */
export function createHrtime(readClock: () => Nanoseconds): Hrtime {
  function hrtime([seconds = 0, nanoseconds = 0]: readonly number[] = []): readonly number[] {
    const elapsed = readClock() - seconds * NS_PER_SECOND - nanoseconds;
    return [Math.floor(elapsed / NS_PER_SECOND), elapsed % NS_PER_SECOND];
  }
  return Object.assign(hrtime, { bigint: () => BigInt(readClock()) });
}
