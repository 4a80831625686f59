"""Chooses the instances for a search, samples them, and sets the search up.

They must allow what a proof for any size does: any number of faults and of messages, no bound, and
unless the lemmas speak of it, any order of delivery.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from random import Random

from spectrace.core.interface.spec import Binder, Instance, InstanceDecl, Model, bind, ir, types
from spectrace.proofs.lemmas.backward import Statistics
from spectrace.proofs.lemmas.messages.grammar import Grammar
from spectrace.proofs.lemmas.messages.pool import Pool
from spectrace.proofs.lemmas.messages.samples import Walker
from spectrace.proofs.lemmas.messages.search import Strengthening
from spectrace.proofs.lemmas.messages.solver import StepSolver
from spectrace.proofs.lemmas.messages.steps import Step
from spectrace.proofs.lemmas.messages.tables import Samples
from spectrace.proofs.lemmas.sizes import SizeChooser, find_parameters, find_range_bounds
from spectrace.proofs.sizes import Sizes, open_sizes
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.trial_sizes import with_wide_numbers

# Sizes are given as (identities of each kind, ends of ranges, other numbers).
SAMPLED = ((3, 4, 2), (2, 7, 7), (1, 1, 1), (2, 7, 2), (1, 4, 3))  # beside those of the user
# For the solver: the sizes, the messages in a counterexample to induction, and the conflicts after
# which a query counts as proved.
SOLVED = (
    ((2, 2, 2), 3, 1000),
    ((3, 3, 2), 4, 500),
    ((2, 4, 2), 5, 400),
    ((4, 2, 1), 4, 400),
    ((2, 7, 3), 4, 400),
    ((3, 5, 5), 7, 400),
)
MAX_GIVEN = 8  # larger sizes of the user's instance are reduced to this
FAULTS = 3  # the budget of each kind, which walks refill
MAX_CHOICES = 5000  # values of one parameter or initial choice, in a sampled instance
MAX_SAMPLES = 8  # how often each instance is sampled


def can_search(instance: Instance) -> bool:
    """Is this a design of processes and messages, which are not forged?"""
    has_forgeries = any(action.kind == "byzantine" for action in instance.actions)
    return any(action.receive for action in instance.model.actions) and not has_forgeries


def start_search(
    chooser: SizeChooser, is_ordered: bool, statistics: Statistics, end: float
) -> Strengthening | None:
    """Returns None if there is no instance to search. Raises Violated and TooLarge."""
    given = chooser.given
    model = _add_senders(given.model) if is_ordered else given.model
    unordered = _relax(model, given.name, "set" if model.network.kind == "set" else "bag")
    solved = [
        (
            chooser.narrow(bind(unordered, given.name, x.sizes), max(3, min(5, sizes[1]))),
            slots,
            conflicts,
        )
        for sizes, slots, conflicts in SOLVED
        for x in chooser.nearest(_choose_sizes(given, *sizes))
    ]
    wanted = [{name: min(size, MAX_GIVEN) for name, size in open_sizes(given).items()}]
    wanted += [_choose_sizes(given, *sizes, spread=(-1) ** i) for i, sizes in enumerate(SAMPLED)]
    found = {
        str(x.sizes): x.sizes
        for sizes in wanted
        for x in chooser.nearest(sizes)
        if _has_few_choices(x)
    }
    walked = _relax(model, given.name, "fifo") if is_ordered else unordered
    instances = [with_wide_numbers(bind(walked, given.name, x)) for x in found.values()]
    samples = _sample([Walker(x, i) for i, x in enumerate(instances)], statistics)
    if not solved or not (first := next(samples, None)):
        return None
    grammar = Grammar(model, [*instances, *(x for x, _, _ in solved)], first, is_ordered)

    def list_solvers() -> Iterator[StepSolver]:
        for number, (instance, slots, conflicts) in enumerate(solved, len(instances)):
            try:
                yield StepSolver(Step(instance, number, slots, is_ordered), conflicts, end)
            except TooLarge:
                if instance is solved[0][0]:
                    raise

    return Strengthening(Pool(grammar), list_solvers(), samples, statistics)


def _choose_sizes(
    given: Instance, identities: int, ranges: int, others: int, spread: int = 0
) -> Sizes:
    """spread: is added to every second number, so that no lemma confuses two."""
    model = given.model
    counts = {*model.sorts, *find_parameters([x.ident for x in model.processes.values()])}
    ends = find_range_bounds(model)
    return {
        name: identities
        if name in counts
        else (ranges if name in ends else others) + spread * (i % 2)
        for i, name in enumerate(open_sizes(given))
    }


def _has_few_choices(instance: Instance) -> bool:
    """A walk lists all values of a parameter or an initial choice before it draws one."""
    binder = Binder(instance.model, instance.sizes)
    chosen = [binder.type(x.cell) for x in instance.model.vars.values() if x.choice]
    chosen += [t for action in instance.actions for _, t in action.params]
    return all(types.card(t) <= MAX_CHOICES for t in chosen)


def _sample(walkers: list[Walker], statistics: Statistics) -> Iterator[Samples]:
    for _ in range(MAX_SAMPLES):
        if snapshots := [x for walker in walkers for x in walker.sample()]:
            Random(0).shuffle(snapshots)  # so that the first rows of a table stand for all
            statistics.states += len(snapshots)
            yield Samples(snapshots)


def _add_senders(model: Model) -> Model:
    """Makes all messages store their senders, as the ghosts of channels do."""
    messages = dict(model.messages)
    for name, senders in model.senders.items():
        messages[name] = replace(messages[name], sender=model.processes[min(senders)].ident)
    return replace(model, messages=messages)


def _relax(model: Model, name: str, network: str) -> Model:
    decl = model.instances.get(name, InstanceDecl(name))
    faults = tuple(replace(x, budget=ir.Const(types.INT, FAULTS)) for x in decl.faults)
    decl = replace(decl, faults=faults, bound=None, steps=None, network=None)
    return replace(
        model,
        network=replace(model.network, kind=network, capacity=None),
        messages={name: replace(x, cap=None) for name, x in model.messages.items()},
        instances=model.instances | {name: decl},
    )
