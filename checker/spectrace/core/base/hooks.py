"""Where a command hands over to a part that it must not import.

The core imports no part, and parts import each other in one direction. A flag such as `--ray`
needs a call the other way. Every such call is in this table, and imports its part on first use.
"""

from __future__ import annotations

from importlib import import_module
from typing import Any

HOOKS = {  # the name of a function or class, and its module
    # check --crosscheck, export --to smt2
    "crosscheck": "spectrace.proofs.crosscheck",
    "export_smt2": "spectrace.proofs.export_api",
    "export_tla_smt2": "spectrace.proofs.export_api",
    # check --ray, test --ray
    "connect": "spectrace.distributed.cluster",
    "DistributedExploration": "spectrace.distributed.exploration",
    "DistributedTlaExploration": "spectrace.distributed.tla.exploration",
    "run_tests_remotely": "spectrace.distributed.testing",
    # explore --from LOG, new --binding, new --driver
    "resume_log": "spectrace.logs.spec.resuming",
    "draft_binding": "spectrace.logs.api.new_binding",
    "write_outline": "spectrace.drivers.outline",
    # validate --history
    "linearizable": "spectrace.histories.api",
    # drive --threads
    "ConcurrentRunner": "spectrace.races.runner",
    # requests and replies in drivers and bindings
    "FollowedService": "spectrace_impl.conformance",
    # records of `spectrace run` in show, validate, drive, mutate and explore
    "draw_record": "spectrace_impl.records.diagrams",
    "report_record": "spectrace_impl.records.result",
    "report_itf_of_run": "spectrace_impl.records.result",
    "open_record": "spectrace_impl.records.machine",
    "make_record_validator": "spectrace_impl.records.mutation",
    "resume_record": "spectrace_impl.records.resuming",
}


def load_hook(name: str) -> Any:
    """The function or class of this name in HOOKS."""
    return getattr(import_module(HOOKS[name]), name)
