import { expect, it } from "vitest";
import { assertSupported } from "./toolchain.ts";

const describeRustc = (host: string, release: string): string =>
  `rustc ${release}\nbinary: rustc\nhost: ${host}\nrelease: ${release}\nLLVM version: 16.0.2\n`;

it.each(["1.70.0", "1.95.0", "1.100.0-nightly"])("supports Rust %s", (release) => {
  expect(assertSupported(describeRustc("x86_64-unknown-linux-gnu", release))).toBe(release);
});

it.each(["1.69.0", "1.9.0"])("leaves Rust %s to real time", (release) => {
  expect(() => assertSupported(describeRustc("x86_64-unknown-linux-gnu", release))).toThrow(
    `needs Rust 1.70 or newer, and this is ${release}.`,
  );
});

it.each(["aarch64-apple-darwin", "aarch64-unknown-linux-gnu", "x86_64-alpine-linux-musl"])(
  "leaves %s to real time",
  (host) => {
    expect(() => assertSupported(describeRustc(host, "1.95.0"))).toThrow(`and this is ${host}.`);
  },
);
