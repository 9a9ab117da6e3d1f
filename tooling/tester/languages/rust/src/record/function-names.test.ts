import { expect, it } from "vitest";
import { simplifyName } from "./function-names.ts";

it.each([
  ["std::sync::mpmc::list::Channel<T>::recv::h0f3a", "std::sync::mpmc::list::Channel::recv::h0f3a"],
  ["std[e28293b1]::thread::functions::sleep", "std::thread::functions::sleep"],
  ["<parking_lot[9c1d]::raw_mutex::RawMutex>::lock_slow", "<parking_lot::raw_mutex::RawMutex>::lock_slow"],
  ["<a[1]::Iter<alloc[2]::Vec<u8>> as core[3]::Iterator>::next", "<a::Iter as core::Iterator>::next"],
  ["a[1]::call::<fn(<u8 as a[1]::B>::C) -> u8, [f32]>::{closure#0}", "a::call::{closure#0}"],
])("simplifies %s", (name, simplified) => {
  expect(simplifyName(name)).toBe(simplified);
});
