"""The control API as tables: `areas` has the routes and objects, `event_kinds` the events, and `output` their uses."""
