//! Finds where the executable and the shim are in memory.

use std::ffi::{c_char, c_int};
use std::ops::Range;
use std::slice;
use std::sync::OnceLock;

const PT_LOAD: u32 = 1;
const PT_TLS: u32 = 7;
const PF_W: u32 = 0x2;

/// `Elf64_Phdr`.
#[repr(C)]
struct Segment {
    kind: u32,
    flags: u32,
    file_offset: usize,
    address: usize,
    physical_address: usize,
    file_size: usize,
    size: usize,
    alignment: usize,
}

/// The start of `struct dl_phdr_info`.
#[repr(C)]
struct LoadedObject {
    base: usize,
    name: *const c_char,
    segments: *const Segment,
    segment_count: u16,
}

#[allow(improper_ctypes)] // libc only passes the vector on.
extern "C" {
    fn dl_iterate_phdr(
        visit: extern "C" fn(&LoadedObject, usize, &mut Vec<Image>) -> c_int,
        images: &mut Vec<Image>,
    ) -> c_int;
}

/// A loaded ELF file.
pub struct Image {
    /// The load address. Add it to an address in the file to get the address in memory.
    pub base: usize,
    loaded: Vec<Range<usize>>,
    /// The writable segments, which contain the static variables.
    pub writable: Vec<Range<usize>>,
    /// The size of one thread's thread-locals, with their padding.
    pub thread_local_bytes: usize,
}

impl Image {
    pub fn contains(&self, address: usize) -> bool {
        self.loaded.iter().any(|range| range.contains(&address))
    }

    /// Returns the image's size in memory, from `base` to the end of its last segment.
    pub fn size(&self) -> usize {
        self.loaded.last().map_or(0, |range| range.end - self.base)
    }
}

pub fn executable() -> &'static Image {
    &list()[0]
}

pub fn shim() -> &'static Image {
    let own_address = shim as *const () as usize;
    list().iter().find(|image| image.contains(own_address)).expect("the shim is loaded")
}

/// Lists the loaded images. The executable comes first.
fn list() -> &'static [Image] {
    static IMAGES: OnceLock<Vec<Image>> = OnceLock::new();
    IMAGES.get_or_init(|| {
        let mut images = Vec::new();
        // SAFETY: libc passes the vector on to `add_image`, and does not keep it.
        unsafe { dl_iterate_phdr(add_image, &mut images) };
        images
    })
}

extern "C" fn add_image(object: &LoadedObject, _size: usize, images: &mut Vec<Image>) -> c_int {
    // SAFETY: The loader has mapped this many program headers.
    let segments = unsafe { slice::from_raw_parts(object.segments, object.segment_count.into()) };
    let find_ranges = |flags| {
        segments.iter().filter(move |segment| segment.kind == PT_LOAD && segment.flags & flags == flags).map(
            |segment| {
                let start = object.base + segment.address;
                start..start + segment.size
            },
        )
    };
    let thread_locals = segments.iter().find(|segment| segment.kind == PT_TLS);
    images.push(Image {
        base: object.base,
        loaded: find_ranges(0).collect(),
        writable: find_ranges(PF_W).collect(),
        thread_local_bytes: thread_locals.map_or(0, |segment| segment.size + segment.alignment),
    });
    0
}
