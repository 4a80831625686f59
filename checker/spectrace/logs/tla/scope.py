"""What the reports of `validate` and `watch` say about a TLA+ model."""

from __future__ import annotations

from spectrace.core.interface.tla import Kind, Model, Term, TlaPresenter
from spectrace.logs.validation.sizes import UsedInstance


def describe_configuration(presenter: TlaPresenter) -> UsedInstance:
    texts = {name: presenter.format_value(x) for name, x in presenter.report.constants.items()}
    return UsedInstance(presenter.names[1], {x: text for x, text in texts.items() if text != x})


def list_liveness(model: Model) -> set[str]:
    """The temporal properties whose form shows that no finite run violates them."""
    formulas = model.temporal_properties
    return {x.name for x in formulas} - {x.name for x in formulas if not _is_liveness(x.term)}


def _is_liveness(term: Term) -> bool:
    match term.kind:
        case Kind.ALWAYS | Kind.FORALL | Kind.IMPLIES:
            return _is_liveness(term.operands[-1])
        case Kind.AND:
            return all(map(_is_liveness, term.operands))
        case Kind.OR:
            return any(map(_is_liveness, term.operands))
    return term.kind in (Kind.EVENTUALLY, Kind.WEAK_FAIRNESS, Kind.STRONG_FAIRNESS)
