"""The parts of `caf-bench breadth`. See docs/internals/benchmarks.md."""
