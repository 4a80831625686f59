"""Decides `_POSSIBLE` after a native search, from one witness for each predicate.

`_POSSIBLE Elected` in a TLC configuration makes the check fail unless `Elected` is true in some
state or step, which is its *witness*.

A loaded model counts how often each predicate is true, by a constraint `P => _Track("P")`: its
*tracker*. A postcondition then reads the count. Counting needs Python, one thread, and all states
in memory. So unless the spec itself reads the counts, machine code searches with `P => TRUE`, which
still finds the evaluation errors in P (`drop_trackers`). Afterwards it looks for a witness among
the stored states (`track_witnesses`).

The reference evaluator, which is plain Python, runs the trackers on these witnesses. So no
predicate passes on the word of machine code.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.native.tla.composition import reads_state_itself
from spectrace.core.engines.native.tla.run import TlaExploration
from spectrace.core.engines.native.tla.witnesses import find_witnesses
from spectrace.core.tla.effects import EffectRule, list_effects, list_terms, uses_register
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.terms import TRUE, Kind, Level, Term, make, substitute, walk

HARMLESS_EFFECTS = ("TLC!Print", "TLC!PrintT")


def drop_trackers(model: Model) -> Model:
    """Returns the model for machine code: without its trackers, if witnesses can replace them."""
    trackers = _list_trackers(model)
    if not trackers:
        return model
    plain = replace(
        model,
        constraints=tuple(map(_drop_count, model.constraints)),
        action_constraints=tuple(map(_drop_count, model.action_constraints)),
    )
    readers = [x for x in model.postconditions if not x.is_possibility]
    readers += [*model.temporal_properties, *filter(None, [model.periodic, model.alias])]
    if any(map(uses_register, list_effects(list_terms(*readers)))):
        return model
    if any(x.data not in HARMLESS_EFFECTS for x in list_effects(plain.list_searched_terms())):
        return model
    if any(_get_predicate(tracker).has_effects for tracker in trackers):
        return model
    # `_enable` primes constraints by substitution, which misses what ENABLED or a call reads.
    can_prime = not any(map(reads_state_itself, walk(list_terms(*model.constraints))))
    return plain if can_prime or not _needs_steps(model) else model


def track_witnesses(evaluator: Evaluator, exploration: TlaExploration, threads: int) -> None:
    """Sets the counts that the postconditions read. Raises EvaluationError, and at limits."""
    from spectrace.core.tla.semantics.library.tlc import get_counts

    model = evaluator.model
    machine, search = exploration.machine, exploration.search
    assert search
    inspector = Inspector(model, evaluator.copy(quiet=True))
    context = inspector.evaluator.context

    def list_open() -> list[Term]:
        counted = get_counts(context)
        return [_get_predicate(x) for x in _list_trackers(model) if x.name not in counted]

    def track(predicates: list[Term], is_sample: bool) -> None:
        for row in find_witnesses(machine, search, threads, predicates, is_sample).values():
            state = machine.decode_row(row)
            inspector.allows_state(state, 1)
            for step in inspector.list_steps(state, 1):
                inspector.allows_step(state, step.state, 1)

    # A sample of the states settles most predicates. Only the rest are tried in every state.
    for is_sample in (True, False):
        track([term for term in list_open() if term.level is not Level.ACTION], is_sample)
        if _needs_steps(model):
            track([_enable(term, exploration.model, evaluator) for term in list_open()], is_sample)
    if list_open() and (model.view or model.symmetry):  # an initial state may have been merged
        for state in inspector.list_initial():
            inspector.allows_state(state, 1)
    evaluator.context.registers.update(context.registers)


def _list_trackers(model: Model) -> list[Formula]:
    return [x for x in (*model.constraints, *model.action_constraints) if x.is_possibility]


def _get_predicate(tracker: Formula) -> Term:
    return tracker.term.operands[0]


def _drop_count(constraint: Formula) -> Formula:
    if not constraint.is_possibility:
        return constraint
    return replace(constraint, term=make(Kind.IMPLIES, _get_predicate(constraint), TRUE))


def _needs_steps(model: Model) -> bool:
    """May a witness be a step, or a successor that the search has not stored?"""
    return bool(model.view or model.symmetry or model.action_constraints)


def _enable(predicate: Term, searched: Model, evaluator: Evaluator) -> Term:
    """Returns the state predicate "some step from here makes this predicate's tracker count"."""
    plain = EffectRule(searched).plain
    assert plain.next
    primes = dict(zip(evaluator.unprimed, evaluator.primed))
    conditions = [substitute(term, primes) for term in list_terms(*plain.constraints)]
    if predicate.level is Level.ACTION:
        conditions += [*list_terms(*plain.action_constraints), predicate]
    else:
        conditions.append(substitute(predicate, primes))
    # Under ENABLED, `a \/ b` would branch and evaluate both. A double negation only tests it.
    test = make(Kind.NOT, make(Kind.NOT, make(Kind.AND, *conditions)))
    return make(Kind.ENABLED, make(Kind.AND, plain.next, test), data=tuple(evaluator.primed))
