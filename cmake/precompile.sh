#!/bin/sh
# Launches the compiler for a precompiled header, so that every build folder and clone shares one cache entry.
# ccache would take the header of an earlier build for an input, and so for each folder make a header of its own.
for word; do
  case $word in *.gch) rm -f -- "$word" ;; esac
done
# GCC knows a header of ours by its bytes, so a changed comment must miss the cache.
CCACHE_DEPEND=1 exec "$@"
