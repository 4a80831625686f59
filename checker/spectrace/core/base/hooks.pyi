# The targets of hooks.py, by the flags that need them.
# ruff: noqa: I001

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    # check --crosscheck, export --to smt2
    from spectrace.proofs.crosscheck import crosscheck as crosscheck
    from spectrace.proofs.export_api import export_smt2 as export_smt2
    from spectrace.proofs.export_api import export_tla_smt2 as export_tla_smt2

    # check --ray, test --ray
    from spectrace.distributed.cluster import connect as connect
    from spectrace.distributed.exploration import DistributedExploration as DistributedExploration
    from spectrace.distributed.tla.exploration import (
        DistributedTlaExploration as DistributedTlaExploration,
    )
    from spectrace.distributed.testing import run_tests_remotely as run_tests_remotely

    # explore --from LOG, new --binding, new --driver
    from spectrace.logs.api.explained import open_explanation as open_explanation
    from spectrace.logs.spec.resuming import resume_log as resume_log
    from spectrace.logs.api.new_binding import draft_binding as draft_binding
    from spectrace.drivers.outline import write_outline as write_outline

    # docs errors, docs flags, docs functions
    from spectrace.reference import generate_reference as generate_reference

    # validate --history
    from spectrace.histories.api import linearizable as linearizable

    # drive --threads
    from spectrace.races.runner import ConcurrentRunner as ConcurrentRunner

    # requests and replies in drivers and bindings
    from spectrace_impl.conformance import FollowedService as FollowedService

    # the goals of a recovery in `drive --code-leads`
    from spectrace_impl.runtime.observed_goals import ObservedGoals as ObservedGoals

    # records of `spectrace run` in show, validate, drive, mutate and explore
    from spectrace_impl.records.diagrams import draw_record as draw_record
    from spectrace_impl.records.result import report_record as report_record
    from spectrace_impl.records.result import report_itf_of_run as report_itf_of_run
    from spectrace_impl.records.machine import open_record as open_record
    from spectrace_impl.records.mutation import make_record_validator as make_record_validator
    from spectrace_impl.records.resuming import resume_record as resume_record
