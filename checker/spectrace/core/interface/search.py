"""Exploring a model, the results, and their replay and audit by the reference interpreter."""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    # Searches and walks, and their audit
    from spectrace.core.checking.api import check, explore
    from spectrace.core.checking.auditing.budget import deadline
    from spectrace.core.checking.auditing.disagreement import add_reproducer, report_refutation
    from spectrace.core.checking.auditing.interface import Refuted
    from spectrace.core.checking.auditing.reference import ReferenceSearch
    from spectrace.core.checking.scenario_api import join_steps
    from spectrace.core.checking.simulation import simulate
    from spectrace.core.checking.spec.audit_reference import instance_flags, make_audited
    from spectrace.core.checking.spec.cut_faults import list_cut_faults
    from spectrace.core.checking.spec.discards import deliver_late, find_late_failure, find_revived
    from spectrace.core.checking.spec.idle_states import find_idle_states
    from spectrace.core.checking.spec.swarm import CountedSwarm
    from spectrace.core.checking.spec.walks import restore_refinements
    from spectrace.core.checking.testing import expects_failure
    from spectrace.core.checking.walk_options import PLAIN_DEPTH

    # Results and their replay
    from spectrace.core.engines.liveness import confirm_no_way_back, report_liveness_violation

    # Machine code
    from spectrace.core.engines.native.run import Exploration
    from spectrace.core.engines.native.searching.memory import choose_budget
    from spectrace.core.engines.replay import (
        as_step,
        evaluate_property,
        find_errors,
        is_deadlock,
        outcomes,
        replay_steps,
        replay_trace,
    )
    from spectrace.core.engines.results import (
        AuditSummary,
        Finding,
        LocatedError,
        Result,
        Step,
        Trace,
        Verdict,
    )

    # A trace file on another instance
    from spectrace.core.models.spec.following import Obstacle, follow_actions

    # Searches that widen capacities
    from spectrace.core.sizing.exploring import explore_with
    from spectrace.core.sizing.widening import (
        capacities_of,
        explore_with_widening,
        ignore_forgeries,
        start_in,
        widen,
        with_lowered_refinements,
        with_unlimited_capacities,
    )
else:
    __getattr__ = import_on_use(__name__, __file__)
