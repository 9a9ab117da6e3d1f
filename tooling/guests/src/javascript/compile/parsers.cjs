// A bundle has this file beside its code, with both parsers in it. Nothing imports it, so it is read only when needed.

// Skip Acorn's checks for duplicate and undeclared names, which are quadratic in the number of declarations.
const Parser = require("acorn").Parser.extend(
  (Base) =>
    class extends Base {
      declareName() {}
      checkLocalExport() {}
    },
);

module.exports = {
  parse: (code, options) => Parser.parse(code, options),
  transform: (text, options) => require("sucrase").transform(text, options),
};
