#!/usr/bin/env python3
"""`caf-chaos schema` takes every shipped script, and finds a misspelled key, fault or parameter."""
import json
import pathlib
import subprocess
import sys

import jsonschema
import yaml

SHIPPED = sorted((pathlib.Path(__file__).resolve().parents[2] / "conf" / "chaos").glob("*.yaml"))
HEAD = "apiVersion: caf-node/v1\nkind: Chaos\nname: x\n"
BAD = ("steps: [{wiat: 1s}]", "steps: [{fault: {type: kil_actor}}]", "steps: [{fault: {type: kill_actor, delay: 1s}}]",
       "steps: [{fault: {type: step_clock}}]")


def main():
    schema = json.loads(subprocess.check_output([sys.argv[1], "schema"]))
    jsonschema.Draft7Validator.check_schema(schema)
    validator = jsonschema.Draft7Validator(schema)
    wrong = [f"{each.name}: {error.message}" for each in SHIPPED
             for error in validator.iter_errors(yaml.safe_load(each.read_text()))]
    wrong += [f"taken: {each}" for each in BAD if validator.is_valid(yaml.safe_load(HEAD + each))]
    print("\n".join(wrong) or f"ok: {len(SHIPPED)} scripts")
    return 1 if wrong or not SHIPPED else 0


if __name__ == "__main__":
    sys.exit(main())
