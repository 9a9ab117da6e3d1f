// A bundle has this file beside its code, with the compiler in it. Nothing imports it, so it is read only when needed.
module.exports = require("@typescript/typescript6");
