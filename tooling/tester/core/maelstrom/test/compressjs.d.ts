/** Types for the part of compressjs that the tests use to build archives. */
declare module "compressjs" {
  export const Bzip2: {
    /** @param level - size of a block, in 100 kB */
    compressFile(input: Uint8Array, output: null, level: number): Uint8Array;
  };
}
