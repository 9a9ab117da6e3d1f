//! The node's virtual clocks. Time advances between turns, and slightly on each read.

/// A duration, or a time since the run began.
pub type Nanoseconds = i64;

pub const NS_PER_MS: Nanoseconds = 1_000_000;
pub const NS_PER_SECOND: Nanoseconds = 1_000_000_000;

/// Each read advances the clock by this much. No two reads may be equal, because programs use timestamps as ids.
const MONOTONIC_READING_NS: Nanoseconds = 100;
/// A wall clock read advances the clock by a whole microsecond. A program may truncate its ids to microseconds, which
/// is safe in real time, where a request takes longer than that.
const WALL_READING_NS: Nanoseconds = 1_000;
/// The monotonic clock starts at one day, because subtracting from an `Instant` panics on underflow.
const UPTIME_NS: Nanoseconds = 86_400 * NS_PER_SECOND;
/// The shortest wait, equal to Linux's default timer slack. Without a minimum, a loop of tiny sleeps would iterate
/// far more often than in real time, and each iteration costs a turn.
const MIN_WAIT_NS: Nanoseconds = 50_000;
/// We treat longer timeouts as infinite. No run lasts this long, and a much later deadline would not fit in the
/// simulator's numbers.
const FOREVER_NS: Nanoseconds = 1_000_000 * NS_PER_SECOND;

#[derive(Clone, Copy)]
pub enum Clock {
    Monotonic,
    Wall,
}

/// A timeout, in the form that the program specified.
#[derive(Clone, Copy)]
pub enum Timeout {
    Never,
    After(Nanoseconds),
    At(Clock, Nanoseconds),
}

#[derive(Default)]
pub struct Clocks {
    now: Nanoseconds,
    /// The wall clock shows `now + wall_offset`.
    wall_offset: Nanoseconds,
}

impl Clocks {
    pub fn now(&self) -> Nanoseconds {
        self.now
    }

    /// Never moves the clock backwards, because reads may already have advanced it beyond `now`.
    pub fn advance_to(&mut self, now: Nanoseconds) {
        self.now = self.now.max(now);
    }

    pub fn set_wall_offset(&mut self, offset: Nanoseconds) {
        self.wall_offset = offset;
    }

    /// Reads a clock on behalf of the program.
    pub fn read(&mut self, clock: Clock) -> Nanoseconds {
        self.now += match clock {
            Clock::Monotonic => MONOTONIC_READING_NS,
            Clock::Wall => WALL_READING_NS,
        };
        self.peek(clock)
    }

    pub fn has_expired(&self, timeout: Timeout) -> bool {
        self.time_left(timeout) <= 0
    }

    pub fn to_deadline(&self, timeout: Timeout) -> Option<Nanoseconds> {
        let duration = self.time_left(timeout);
        (duration < FOREVER_NS).then(|| self.now + duration.max(MIN_WAIT_NS))
    }

    /// Converts a relative timeout to an absolute one, so that it can be reused for several consecutive waits.
    pub fn to_absolute(&self, timeout: Timeout) -> Timeout {
        match timeout {
            Timeout::After(duration) => {
                Timeout::At(Clock::Monotonic, self.peek(Clock::Monotonic).saturating_add(duration))
            }
            _ => timeout,
        }
    }

    fn time_left(&self, timeout: Timeout) -> Nanoseconds {
        match timeout {
            Timeout::Never => FOREVER_NS,
            Timeout::After(duration) => duration,
            Timeout::At(clock, time) => time.saturating_sub(self.peek(clock)),
        }
    }

    /// Returns a clock's value without advancing it.
    pub fn peek(&self, clock: Clock) -> Nanoseconds {
        match clock {
            Clock::Monotonic => self.now + UPTIME_NS,
            Clock::Wall => self.now + self.wall_offset,
        }
    }
}
