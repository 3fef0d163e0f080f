"""One module for each subject of the control API. Each has an AREA."""
