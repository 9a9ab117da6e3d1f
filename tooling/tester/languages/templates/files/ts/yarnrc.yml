# TypeScript finds packages only in node_modules, which Yarn 2 and later do not create by default.
nodeLinker: node-modules
