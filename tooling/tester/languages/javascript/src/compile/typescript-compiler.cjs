// Exports the TypeScript compiler for `tsc.ts`, which requires this file on demand. The bundler emits it as a separate
// file, because the compiler is slow to load.
module.exports = require("@typescript/typescript6");
