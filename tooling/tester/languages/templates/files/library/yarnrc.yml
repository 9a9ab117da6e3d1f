# The built node imports its packages from node_modules, which Yarn 2 and later delete by default.
nodeLinker: node-modules
