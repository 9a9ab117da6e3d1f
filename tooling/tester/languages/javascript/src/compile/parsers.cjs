// Exports Acorn and Sucrase for `top-level.ts`, which requires this file on demand. The bundler emits it as a separate
// file, so that commands which need no parser start faster.
const { Parser: Acorn, TokenType, tokTypes } = require("acorn");

const AT = new TokenType("@", { beforeExpr: true, startsExpr: true });

/** Adds the syntax that TypeScript or Node accepts and Acorn lacks: decorators, `accessor` and import assertions. */
class Parser extends Acorn {
  // Skip the checks for duplicate and undeclared names, which are quadratic in the number of declarations.
  declareName() {}
  checkLocalExport() {}
  // TypeScript merges declarations that have the same name.
  checkExport() {}

  getTokenFromCode(code) {
    return code === "@".charCodeAt(0) ? this.finishOp(AT, 1) : super.getTokenFromCode(code);
  }

  /** Returns the calls among the decorators at the current position. */
  parseDecorators() {
    const calls = [];
    while (this.eat(AT)) {
      // `parseExprSubscripts` would mistake the computed key in `@log [key]() {}` for an index.
      this.parseExprAtom();
      while (this.eat(tokTypes.dot)) this.parseIdent(true);
      if (!this.eat(tokTypes.parenL)) continue;
      calls.push({ type: "CallExpression", arguments: this.parseExprList(tokTypes.parenR, true) });
    }
    return calls;
  }

  parseStatement(...args) {
    const decorators = this.parseDecorators();
    const statement = super.parseStatement(...args);
    if (decorators.length > 0) (statement.declaration ?? statement).decorators = decorators;
    return statement;
  }

  shouldParseExportStatement() {
    return this.type === AT || super.shouldParseExportStatement();
  }

  parseExprAtom(...args) {
    const decorators = this.parseDecorators();
    const atom = super.parseExprAtom(...args);
    if (decorators.length > 0) atom.decorators = decorators;
    return atom;
  }

  // Drop the decorators of members and parameters, which register handlers but start no node.
  parseClassElement(...args) {
    this.parseDecorators();
    return super.parseClassElement(...args);
  }

  parseBindingAtom() {
    this.parseDecorators();
    return super.parseBindingAtom();
  }

  parseClassField(field) {
    const endsName = this.type === tokTypes.eq || this.type === tokTypes.semi || this.canInsertSemicolon();
    if (field.key.name === "accessor" && !endsName) this.parseClassElementName(field);
    return super.parseClassField(field);
  }

  parseWithClause() {
    if (this.isContextual("assert") && !this.canInsertSemicolon()) this.type = tokTypes._with;
    return super.parseWithClause();
  }
}

module.exports = {
  parse: (code, options) => Parser.parse(code, options),
  transform: (text, options) => require("sucrase").transform(text, options),
};
