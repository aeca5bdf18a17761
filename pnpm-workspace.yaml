packages:
  - packages/*
  - docs
# vitest's bundler ships its binary in the package; its install script only checks it.
allowBuilds:
  esbuild: true
onlyBuiltDependencies:
  - esbuild
# These ship their binaries too. The script of protobufjs only prints advice.
ignoredBuiltDependencies:
  - bcrypt
  - better-sqlite3
  - protobufjs
