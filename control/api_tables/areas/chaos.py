"""Faults inside a node, and the runs that inject them."""
from ..common import IGNORED_TIMEOUT
from ..model import (BOOLEAN, INTEGER, TEXT, TIME, Area, Either, Field, ListOf, MapOf, Object, OrNull, Route, Words,
                     optional)

NEEDS_FLAG = "A node without `--allow-chaos` returns 403 `chaos_not_allowed`."
RUN = Field("run", TEXT, "the run's name, of up to 128 bytes")
LEASE = optional("lease_ms", INTEGER, "how long the run holds the node without a renewal: 100 to 600,000, by default "
                                      "5,000")
FAULT_ID = Field("id", INTEGER, "names the fault in `DELETE /chaos/faults`")
FAULT_TYPE = Field("type", TEXT, "a [fault inside a node](faults.md)")
TARGETS = Field("targets", ListOf(TEXT), "the paths of the actors that it has struck; the root for a fault of the node")
BEGAN = Field("at", TIME, "when it began")

CHAOS_HOLDER = Object(
    "chaos_holder", "The run that holds a node.", RUN,
    Field("left_ms", INTEGER, "the rest of its lease"))

CHAOS_FAULT = Object(
    "chaos_fault", "An injected fault that is not healed yet.", FAULT_ID, RUN, FAULT_TYPE,
    Field("target", TEXT, "as in the request; empty if the request had none"), TARGETS,
    Field("state", Words("active", "stuck"), "`stuck` means that healing has failed, and is tried again each second"),
    BEGAN,
    Field("left_ms", OrNull(INTEGER), "the time until the node heals it; null if it lasts until it is healed"),
    Field("text", TEXT, "why it is stuck; otherwise empty"))

CHAOS_STATE = Object(
    "chaos_state", "The faults of a node.",
    Field("allowed", BOOLEAN, "always true"),
    Field("held_by", OrNull(CHAOS_HOLDER), "null if no run holds the node"),
    Field("faults", ListOf(CHAOS_FAULT), "oldest first"))

FAULT_REQUEST = Object(
    "chaos_fault_request", "A fault to inject.", RUN, FAULT_TYPE,
    optional("target", TEXT, "the actors' path, in which `*` matches within one level and `**` across levels. For "
                             "`net_cut`: nodes, with commas between"),
    optional("params", MapOf(Either(TEXT, INTEGER)), "the parameters of this type of fault"),
    optional("for_ms", INTEGER, "how long the fault lasts, at most a day; by default until it is healed. `freeze_node` "
                                "and `net_cut` need it"),
    LEASE)
FAULT_BEGUN = Object(
    "chaos_fault_result", "A fault that has begun.", FAULT_ID, TARGETS, BEGAN,
    Field("steady_ns", INTEGER, "the same time by the node's monotonic clock, in nanoseconds"))
HEALED = Object(
    "chaos_heal_result", "The result of healing.",
    Field("healed", INTEGER, "how many faults were to be healed, including any that are stuck now"))

HOLD_REQUEST = Object("chaos_hold_request", "A run that wants a node.", RUN, LEASE)
HELD = Object("chaos_hold_result", "The run holds the node.", Field("held", BOOLEAN, "always true"))
RENEW_REQUEST = Object("chaos_renew_request", "A run that still wants a node.", RUN)
RENEWED = Object("chaos_renew_result", "The lease has been extended.", Field("renewed", BOOLEAN, "always true"))

REPORTED_STATES = ("running", "passed", "failed", "aborted", "not_started")
RUN_IDENTITY = (
    Field("id", TEXT, "12 hex digits in lower case"),
    Field("run", TEXT, "the name under which it holds nodes"),
    Field("script", TEXT, "the script that it plays"),
    Field("who", TEXT, "who has started it"),
    Field("via", TEXT, "the node that its runner talks to"))
RUN_PROGRESS = (
    Field("sequence", INTEGER, "rises with each report"),
    Field("elapsed_ms", INTEGER, "its age at the time of the report"),
    Field("why", TEXT, "more about its state, for a person"),
    Field("steps_total", INTEGER, "the steps of its script"),
    Field("steps_done", INTEGER, "the steps that are over"),
    Field("faults", ListOf(TEXT), "up to 20 of its active faults"))

CHAOS_RUN_STEP = Object(
    "chaos_run_step", "A step of a chaos script.",
    Field("number", INTEGER, "its place in the script, from 1"),
    Field("text", TEXT, "what it does"),
    Field("state", TEXT, "`caf-chaos` reports `waiting`, `running`, `done`, `failed`, `aborted` or `skipped`"))

CHAOS_RUN = Object(
    "chaos_run", "A run of `caf-chaos`, as of its latest report.", *RUN_IDENTITY,
    Field("began", TIME),
    Field("state", Words(*REPORTED_STATES, "abandoned"),
          "`abandoned` means that its runner has been silent for 10 s, and no longer holds the node"),
    *RUN_PROGRESS,
    Field("steps", ListOf(CHAOS_RUN_STEP),
          "up to 30 steps around the current step, or at the end around the first that failed"))

CHAOS_RUN_LIST = Object(
    "chaos_run_list", "The running and recent chaos runs that a node knows.",
    Field("allowed", BOOLEAN, "the node runs with `--allow-chaos`"),
    Field("steady_ns", INTEGER, "the node's monotonic clock now, in nanoseconds"),
    Field("runs", ListOf(CHAOS_RUN), "newest first"))

RUN_REQUEST = Object(
    "chaos_run_request", "A runner's report.", *RUN_IDENTITY,
    Field("state", Words(*REPORTED_STATES)),
    *(optional(each.name, each.type, each.meaning) for each in RUN_PROGRESS),
    optional("first_step", INTEGER, "how many steps of the script come before `steps`"),
    optional("steps", ListOf(TEXT), "the texts of up to 30 steps"),
    optional("step_states", ListOf(TEXT), "one word for each of `steps`"),
    optional("has_orders", BOOLEAN, "the run has placed orders, which the node cancels if the run is abandoned"),
    optional("has_drained", BOOLEAN, "the run has drained this node, which undrains itself if the run is abandoned"))
RECORDED = Object("chaos_run_result", "The node has taken the report.", Field("recorded", BOOLEAN, "always true"))

AREA = Area("Fault injection", (
    Route("GET /api/v1/chaos", "read", "get_chaos", "Lists this node's faults, and names the run that holds the node.",
          {200: CHAOS_STATE}, notes=f"{NEEDS_FLAG} The flag shows in the node's status, metrics and log."),
    Route("POST /api/v1/chaos/faults", "operate", "post_chaos_fault", "Injects a fault.", {200: FAULT_BEGUN},
          query=(IGNORED_TIMEOUT,), body=FAULT_REQUEST,
          notes=f"{NEEDS_FLAG} A relayed fault needs the flag on the node that carries it out. The fault takes the "
                "node for its run, as `POST /chaos/hold` does. The route returns 404 if `target` matches no actor, "
                "409 `unavailable` if the actor is not running, and 409 `busy` if 64 faults are active. 422 `refused` "
                "means that the fault could not be injected."),
    Route("DELETE /api/v1/chaos/faults", "operate", "delete_chaos_faults", "Heals faults, newest first.", {200: HEALED},
          query=(optional("run", TEXT, "only this run's faults"),
                 optional("id", INTEGER, "only this fault; 404 if it is over. Not together with `run`"),
                 IGNORED_TIMEOUT),
          notes=f"{NEEDS_FLAG} Without `run` and `id` the route heals all faults. Without `id` it also ends the run's "
                "hold on the node."),
    Route("POST /api/v1/chaos/hold", "operate", "post_chaos_hold", "Takes the node for a run, before its first fault.",
          {200: HELD}, query=(IGNORED_TIMEOUT,), body=HOLD_REQUEST,
          notes=f"{NEEDS_FLAG} One run holds a node at a time, and another run gets 409 `held`. When the lease lapses, "
                "the node heals the run's faults, newest first."),
    Route("POST /api/v1/chaos/renew", "operate", "post_chaos_renew", "Extends a run's lease to `lease_ms` from now.",
          {200: RENEWED}, query=(IGNORED_TIMEOUT,), body=RENEW_REQUEST,
          notes=f"{NEEDS_FLAG} A run that does not hold the node gets 409 `lease_over`."),
    Route("GET /api/v1/chaos/runs", "read", "get_chaos_runs", "Lists the chaos runs that have reported to this node.",
          {200: CHAOS_RUN_LIST}, query=(optional("limit", INTEGER, "the most runs; by default all"),),
          notes="The node keeps 20 runs. This route works without `--allow-chaos`."),
    Route("POST /api/v1/chaos/runs", "operate", "post_chaos_run", "Records a runner's report of its run.",
          {200: RECORDED}, query=(IGNORED_TIMEOUT,), body=RUN_REQUEST,
          notes=f"{NEEDS_FLAG} `caf-chaos` posts its run each second. The node ignores a report whose `sequence` is "
                "not above the last report's."),
))
