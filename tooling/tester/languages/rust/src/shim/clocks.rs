//! The node's clocks. Time passes between turns, and by a little with each reading.

/// A duration, or a time since the run began.
pub type Nanoseconds = i64;

pub const NS_PER_MS: Nanoseconds = 1_000_000;
pub const NS_PER_SECOND: Nanoseconds = 1_000_000_000;

/// Programs use readings as ids, so no two are the same.
const MONOTONIC_READING_NS: Nanoseconds = 100;
/// An id may have whole microseconds only, since a real process takes longer than that to handle a request.
const WALL_READING_NS: Nanoseconds = 1_000;
/// A program may subtract from an `Instant`, so the machine has been up for a day.
const UPTIME_NS: Nanoseconds = 86_400 * NS_PER_SECOND;
/// Linux's default timer slack. Without it, a loop of tiny sleeps would take more turns than it really has rounds.
const MIN_WAIT_NS: Nanoseconds = 50_000;
/// No run lasts this long, and the simulator's numbers could not hold a much later deadline.
const FOR_EVER_NS: Nanoseconds = 1_000_000 * NS_PER_SECOND;

#[derive(Clone, Copy)]
pub enum Clock {
    Monotonic,
    Wall,
}

/// The limit of a wait, as the program gives it.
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

    /// Readings may have taken the clock further already.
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
        self.show(clock)
    }

    pub fn has_expired(&self, timeout: Timeout) -> bool {
        self.measure(timeout) <= 0
    }

    pub fn to_deadline(&self, timeout: Timeout) -> Option<Nanoseconds> {
        let duration = self.measure(timeout);
        (duration < FOR_EVER_NS).then(|| self.now + duration.max(MIN_WAIT_NS))
    }

    /// Returns a timeout that several waits in a row can share.
    pub fn to_absolute(&self, timeout: Timeout) -> Timeout {
        match timeout {
            Timeout::After(duration) => {
                Timeout::At(Clock::Monotonic, self.show(Clock::Monotonic).saturating_add(duration))
            }
            _ => timeout,
        }
    }

    fn measure(&self, timeout: Timeout) -> Nanoseconds {
        match timeout {
            Timeout::Never => FOR_EVER_NS,
            Timeout::After(duration) => duration,
            Timeout::At(clock, time) => time.saturating_sub(self.show(clock)),
        }
    }

    pub fn show(&self, clock: Clock) -> Nanoseconds {
        match clock {
            Clock::Monotonic => self.now + UPTIME_NS,
            Clock::Wall => self.now + self.wall_offset,
        }
    }
}
