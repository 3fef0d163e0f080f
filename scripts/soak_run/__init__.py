"""The parts of scripts/soak.py. See docs/guides/soak.md."""
