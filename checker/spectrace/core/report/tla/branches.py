r"""Records which branches of `Next` are enabled in a sample of states, and lists the others.

A proof of a TLA+ model can come with configurations that let TLC check it from some starting
states (proofs/tla/tlc_check.py). That says nothing about a branch that is enabled in none of those
states, so such branches are reported as not checked.

A branch is a disjunct, or an arm of an IF. It is represented by a `Part` (tla/vacuity/parts.py),
whose `uses` are the terms that it stands for, and whose `route` is the action that takes it: in
`up /\ (A \/ B)`, the route of `B` is `up /\ B`.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import NotChecked
from spectrace.core.engines.results import Result, Verdict
from spectrace.core.report.tla.vacuity import VacuityReport
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.terms import Term
from spectrace.core.tla.vacuity.parts import Branches, Part


class EnabledBranches:
    """The branches that are known to be enabled. The caller adds them to `places`.

    A branch is identified by its place in the source, so the sample may use several values of the
    constants.
    """

    def __init__(self) -> None:
        self.places: set[str] = set()

    def list_missing(self, model: Model) -> dict[str, Term]:
        """Returns the route of each branch that is not known to be enabled, by its place."""
        routes = {_locate(part): part.route for part in Branches(model).listed}
        return {place: route for place, route in routes.items() if place not in self.places}

    def describe_missing(self, evaluator: Evaluator) -> list[NotChecked]:
        """Returns the `not_checked` entries for the branches that are not known to be enabled.

        They are worded as for a search that has never taken them. A branch within such a branch
        gets no entry of its own.
        """
        branches = Branches(evaluator.model)
        is_taken: dict[Part, bool] = {}
        parts = branches.list_outermost([branches.root])
        # The list grows during the loop, by the branches within each enabled one.
        for part in parts:
            if part not in is_taken:
                is_taken[part] = _locate(part) in self.places
                parts += branches.list_outermost(part.uses) if is_taken[part] else []
        report = VacuityReport(evaluator, Result(Verdict.UNKNOWN), branches, is_taken)
        return [replace(entry, warning="") for entry in report.list_untaken()]


def _locate(part: Part) -> str:
    """Returns the key of a branch in `places`. For PlusCal, it is a place in the translation."""
    location = part.location.generated or part.location
    return f"{location.source.name}:{location.span}"
