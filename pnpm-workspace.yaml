packages:
  - packages/*
  - docs
# These packages ship their binaries, so their install scripts only check them or print advice.
allowBuilds:
  bcrypt: false
  better-sqlite3: false
  esbuild: false
  protobufjs: false
