#!/bin/sh
# sh build.sh [FOLDER]: compiles the Linux programs, by default into bin/.
set -e
cd "$(dirname "$0")"
mkdir -p "${1:-bin}"
cc -O1 -o "${1:-bin}/files" stores/files.c
cc -O1 -o "${1:-bin}/sqlite" stores/sqlite.c -lsqlite3
cc -O1 -pthread -o "${1:-bin}/peers" peers/peers.c
