//! A deterministic allocator: the same seed gives the same addresses. A program's behaviour may depend on addresses.
//! For example, parking_lot, which tokio uses, hashes the address of each lock.
//!
//! The design is segregated storage. Each size class is a power of two, and has its own region of the address space.
//! So a block needs no header, and is aligned to its size.

use std::ops::Range;

/// Far from where Linux puts executables, libraries and stacks.
pub const HEAP_START: usize = 0x20_0000_0000;
pub const HEAP_BYTES: usize = CLASS_COUNT * REGION_BYTES;

const REGION_BYTES: usize = 1 << 31;
const MIN_BLOCK_BYTES: usize = 16;
/// Blocks of more than 1 MiB are left to libc, which gives their memory back to the kernel.
const CLASS_COUNT: usize = 17;

struct Region {
    skipped_bytes: usize,
    used_bytes: usize,
    free_blocks: Vec<usize>,
}

pub struct Heap {
    regions: [Region; CLASS_COUNT],
    /// Whether the program has ever allocated a block too large for this heap. `list_used` omits such blocks.
    pub has_large_blocks: bool,
}

impl Heap {
    /// Starts each region at a seed-dependent offset in its first half. This imitates ASLR, because a program may use
    /// an address as a source of randomness.
    pub fn new(seed: u64) -> Self {
        let regions = std::array::from_fn(|class| {
            let block_bytes = MIN_BLOCK_BYTES << class;
            let skipped_blocks = seed as usize % (REGION_BYTES / 2 / block_bytes);
            let skipped_bytes = skipped_blocks * block_bytes;
            Region { skipped_bytes, used_bytes: skipped_bytes, free_blocks: Vec::new() }
        });
        Self { regions, has_large_blocks: false }
    }

    /// Returns `None` if the block is too large, or its region is full.
    pub fn allocate(&mut self, size: usize) -> Option<usize> {
        let block_bytes = size.max(MIN_BLOCK_BYTES).checked_next_power_of_two()?;
        let class = (block_bytes / MIN_BLOCK_BYTES).ilog2() as usize;
        self.has_large_blocks |= class >= CLASS_COUNT;
        let region = self.regions.get_mut(class)?;
        if let Some(block) = region.free_blocks.pop() {
            return Some(block);
        }
        if region.used_bytes == REGION_BYTES {
            return None;
        }
        let block = HEAP_START + class * REGION_BYTES + region.used_bytes;
        region.used_bytes += block_bytes;
        Some(block)
    }

    /// Lists the addresses of all blocks that have ever been given out.
    pub fn list_used(&self) -> impl Iterator<Item = Range<usize>> + '_ {
        self.regions.iter().enumerate().map(|(class, region)| {
            let start = HEAP_START + class * REGION_BYTES;
            start + region.skipped_bytes..start + region.used_bytes
        })
    }

    pub fn free(&mut self, block: usize) {
        if let Some(class) = find_class(block) {
            self.regions[class].free_blocks.push(block);
        }
    }
}

/// Returns the block's size, or `None` if the block is not in this heap.
pub fn find_block_size(block: usize) -> Option<usize> {
    find_class(block).map(|class| MIN_BLOCK_BYTES << class)
}

fn find_class(block: usize) -> Option<usize> {
    let class = block.checked_sub(HEAP_START)? / REGION_BYTES;
    (class < CLASS_COUNT).then_some(class)
}
