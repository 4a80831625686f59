"""Records which branches of `Next` are enabled in a sample of states, and lists the others."""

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
    """A branch is known by its place, so the sample may use several values of the constants."""

    def __init__(self) -> None:
        self.places: set[str] = set()

    def list_missing(self, model: Model) -> dict[str, Term]:
        """The places of the other branches, each with the action that takes it."""
        routes = {_locate(part): part.route for part in Branches(model).listed}
        return {place: route for place, route in routes.items() if place not in self.places}

    def describe_missing(self, evaluator: Evaluator) -> list[NotChecked]:
        """The entries of a search that has taken no others. Only the outermost ones have one."""
        branches = Branches(evaluator.model)
        is_taken: dict[Part, bool] = {}
        parts = branches.list_outermost([branches.root])
        for part in parts:
            if part not in is_taken:
                is_taken[part] = _locate(part) in self.places
                parts += branches.list_outermost(part.uses) if is_taken[part] else []
        report = VacuityReport(evaluator, Result(Verdict.UNKNOWN), branches, is_taken)
        return [replace(entry, warning="") for entry in report.list_untaken()]


def _locate(part: Part) -> str:
    location = part.location.generated or part.location
    return f"{location.source.name}:{location.span}"
