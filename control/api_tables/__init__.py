"""The control API as tables: `areas` has each route, object and event, and `output` what is made from them."""
