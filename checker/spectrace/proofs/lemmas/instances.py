"""Chooses the instances for a search, samples them, and sets the search up.

They must allow what a proof for any size does: any number of faults and of messages, no bound, and
unless the lemmas speak of it, any order of delivery.

Clauses hold by accident in one size: with two clients, no three ever hold a lock. So the sizes
vary. Walks can afford long ranges, whereas the solver begins with the smallest instance.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import chain, islice
from random import Random

from spectrace.core.interface.errors import SpecErrors
from spectrace.core.interface.spec import (
    DomainTooLarge,
    Instance,
    InstanceDecl,
    Model,
    NetworkKind,
    Value,
    bind,
    ir,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.families import list_families
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.patterns import load_with_lemma_lines
from spectrace.proofs.lemmas.pool import Pool
from spectrace.proofs.lemmas.result import Statistics
from spectrace.proofs.lemmas.samples import IS_COMMON, Walker
from spectrace.proofs.lemmas.scaling import list_copies
from spectrace.proofs.lemmas.search import FIRST_SOLVERS, Strengthening
from spectrace.proofs.lemmas.sizes import (
    ELEMENTS,
    MAX_MAGNITUDE,
    MAX_STEP,
    SizeChooser,
    list_literals,
)
from spectrace.proofs.lemmas.slots import SlotStep
from spectrace.proofs.lemmas.solver import StepSolver
from spectrace.proofs.lemmas.steps import Step
from spectrace.proofs.lemmas.tables import Samples
from spectrace.proofs.lemmas.variables import list_identities
from spectrace.proofs.proof import Settings
from spectrace.proofs.sizes import Sizes, find_parameters, find_range_bounds, open_sizes
from spectrace.proofs.smt.always import keeps_order
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.trial_sizes import with_wide_numbers

# Sizes are given as (identities of each kind, ends of ranges, other numbers).
# The rows give a middle size, long ranges, the least of all, uneven numbers, deep runs of one
# process, and a crowd.
SAMPLED = ((3, 4, 2), (2, 7, 7), (1, 1, 1), (2, 7, 2), (1, 4, 3), (5, 2, 3))  # beside the user's
# With quorums, a ballot takes many steps. Few voters get through several, and five are needed for
# two majorities that overlap no more than they must.
VOTING = ((3, 3, 2), (2, 4, 3), (1, 4, 2), (5, 2, 2))
# For the solver: the sizes, the messages in a counterexample to induction, and the conflicts after
# which a query counts as proved. Each later row enlarges another dimension, since all together
# would take too long, and has fewer conflicts, since each costs more.
SOLVED = (
    ((2, 2, 2), 3, 1000),
    ((3, 3, 2), 4, 500),
    ((2, 4, 2), 5, 400),
    ((4, 2, 1), 4, 400),
    ((2, 7, 3), 4, 400),
    ((3, 5, 5), 7, 400),
)
EDGE = (2, 4, 1)  # several leases of length 1 fit into these ranges
MAX_ELEMENTS = 5  # of a sequence, which otherwise grows with the ranges
SCALED_STEP = 3  # the small images of large numbers are close together (scaling.py)
MAX_GIVEN = 8  # the user's sizes are reduced to this, as a walk would hardly reach their ends
FAULTS = 3  # the budget of each kind, which walks refill
MAX_CHOICES = 5000  # values of one parameter, in a sampled instance
MAX_SAMPLES = 12  # how often each instance is sampled, since all states stay in memory
RARE_WEIGHT = 4  # so much likelier is the first state of an outline to come early
EXACT_CONFLICTS = 2000  # in a proof of one instance, which has no other solver to ask
FIRST_ROWS = 16_000  # states times their messages and elements, in which all atoms are evaluated
MAX_MESSAGES = 400  # possible ones, if each has a bit; a clause about two is encoded for each pair


@dataclass(eq=False)
class Setup:
    """One way to search for the lemmas of a spec."""

    given: Instance
    """The user's instance, or a simpler copy (scaling.py)."""
    real_numbers: dict[int, int] = field(default_factory=dict)
    """The user's number for each one that the copy has made smaller."""
    is_ordered: bool = False
    """May lemmas speak of the order in channels?"""
    has_real_steps: bool = True
    """Does a violation in a walk refute what is to be proved?"""
    is_single: bool = False
    """Is only `given` searched, with its bound, its capacities and its numbers of faults?"""
    deadlock: bool = False


def list_setups(given: Instance, unbounded: bool, settings: Settings) -> Iterator[Setup]:
    """Yields the quickest first."""
    if not unbounded:
        single = partial(Setup, is_single=True, deadlock=settings.deadlock)
        if any(given.sizes[sort] > MAX_GIVEN for sort in given.model.sorts):
            fewer = {name: min(size, SAMPLED[0][0]) for name, size in open_sizes(given).items()}
            yield from (single(x, has_real_steps=False) for x in SizeChooser(given).nearest(fewer))
        yield single(given)
        return
    has_channels = given.network == "fifo" and bool(given.messages)
    # The next proof of one instance would ignore a lemma file with channel ghosts.
    has_order = not settings.fixes_sizes and _can_use_order(given)
    for copy, numbers in list_copies(given):
        # The order in channels makes lemmas long, so it is first left out.
        if not (has_order and given.model.has_channel_ghosts):
            yield Setup(copy, numbers, has_real_steps=not (numbers or has_channels))
        if has_order:
            yield Setup(copy, numbers, is_ordered=True, has_real_steps=not numbers)


def add_voters(given: Instance) -> Iterator[Instance]:
    """Yields the instance with three voters, if it has fewer and so only one majority."""
    least = VOTING[0][0]
    few = {x for x in list_families(given.model).values() if given.sizes.get(x, least) < least}
    yield from SizeChooser(given).nearest(dict.fromkeys(sorted(few), least)) if few else ()


def _can_use_order(given: Instance) -> bool:
    model = given.model
    decl = model.instances.get(given.name, InstanceDecl(given.name))
    logs = [ghosts[0] for ghosts in map(model.name_ghosts, model.handlers) if ghosts]
    if logs and keeps_order(replace(model, has_channel_ghosts=True), decl):
        line = f"def uses_{logs[0]} = {logs[0]}"
        with suppress(SpecErrors):
            return load_with_lemma_lines(model, [line]).has_channel_ghosts
    return False


def start_search(setup: Setup, statistics: Statistics, end: float) -> Strengthening | None:
    """Returns None if there is no instance to search. Raises Violated and TooLarge."""
    given = setup.given
    model = _add_senders(given.model) if setup.is_ordered else given.model
    if setup.is_single:
        walked, solved = [given], [(given, 0, EXACT_CONFLICTS)]
    else:
        chooser = SizeChooser(given, SCALED_STEP if setup.real_numbers else MAX_STEP)
        relaxed = _relax(model, given, setup.is_ordered)
        walked = [with_wide_numbers(bind(relaxed, given.name, x)) for x in _list_sampled(chooser)]
        relaxed = _relax(model, given, setup.is_ordered and model.has_channel_ghosts)
        solved = list(_list_solved(chooser, relaxed))
    walkers = []
    for number, instance in enumerate(walked):
        with suppress(DomainTooLarge):
            walkers.append(Walker(instance, number, repeats_faults=not setup.is_single))
    samples = _sample(walkers, statistics)
    if not solved or not (first := next(samples, None)):
        return None
    few, rest = first.split(FIRST_ROWS)
    grammar = Grammar(model, [*walked, *(x for x, _, _ in solved)], few, setup.is_ordered)

    def list_solvers() -> Iterator[StepSolver]:
        for number, (instance, slots, conflicts) in enumerate(solved, len(walked)):
            with suppress(TooLarge):
                if slots:
                    step: Step = SlotStep(instance, number, slots, setup.is_ordered)
                else:
                    step = Step(instance, number, setup.is_single, setup.deadlock)
                yield StepSolver(step, conflicts, end)

    search = Strengthening(Pool(grammar, rest), list_solvers(), samples, statistics)
    return search if search.solvers else None


def _list_sampled(chooser: SizeChooser) -> list[dict[str, Value]]:
    given = chooser.given
    wanted = [_reduce_sizes(given)]
    table = VOTING if list_families(given.model) else SAMPLED
    wanted += [_choose_sizes(given, *sizes, spread=(-1) ** i) for i, sizes in enumerate(table)]
    wanted += _list_edges(chooser)
    if offsets := _list_offsets(given.model) & wanted[0].keys():  # many fees fit into one budget
        wanted.append(_choose_sizes(given, *SAMPLED[1]) | dict.fromkeys(offsets, 1))
    found = filter(_has_few_choices, chain.from_iterable(map(chooser.nearest, wanted)))
    return list({str(x.sizes): x.sizes for x in found}.values())


def _list_edges(chooser: SizeChooser) -> Iterator[Sizes]:
    """Yields long ranges with small numbers, each in turn the least that the assumptions allow.

    The proof covers a lease of length 0 and a margin of -1, so the clauses must hold there too.
    """
    given = chooser.given
    fixed = _list_counts(given.model) | find_range_bounds(given.model)
    short = _choose_short(given)
    least = {}
    for name in (x for x in short if x not in fixed):
        tried = ((n, x) for n in (-1, 0, 1) for x in chooser.nearest(short | {name: n}))
        for edge in islice((open_sizes(x) for n, x in tried if x.sizes[name] == n), 1):
            least[name] = edge[name]
            yield edge
    if durations := _list_durations(given.model):
        # A sum of durations may be 0, and each of them may exceed the sum of the others.
        shortest = short | {name: least[name] for name in least if name in durations}
        yield shortest
        yield from (shortest | {name: EDGE[1]} for name in least if name in durations)


def _choose_short(given: Instance) -> Sizes:
    """Returns sizes with short durations. Beside these, another number may be the end of time."""
    if not (durations := _list_durations(given.model)):
        return _choose_sizes(given, *EDGE)
    long = _choose_sizes(given, EDGE[0], EDGE[1], EDGE[1])
    return long | {name: n for name, n in _choose_sizes(given, *EDGE).items() if name in durations}


def _list_solved(chooser: SizeChooser, model: Model) -> Iterator[tuple[Instance, int, int]]:
    """Yields instances, each with its slots for messages (0 for the real network) and conflicts."""
    given = chooser.given
    has_quorums = bool(list_families(model))
    seen = []
    rows = [(_choose_sizes(given, *row[0]), *row) for row in SOLVED]
    # The assumptions may allow no sizes near those, and an action may need the user's.
    rows.append((_reduce_sizes(given), *SOLVED[1]))
    numbers = {x: n for x, n in open_sizes(given).items() if x not in _list_counts(model)}
    if len(numbers) > 1:
        # Equal numbers would make `drift + 1` pass for `ttl`. So one instance has the user's, and
        # in others each number in turn is the largest.
        smallest = rows[0][0]
        own = {name: min(size, MAX_GIVEN) for name, size in numbers.items()}
        if len(numbers) > 2:
            rows.insert(1, (smallest | own, *SOLVED[0]))
        for name in numbers:
            uneven = dict.fromkeys(numbers, 1) | {name: MAX_ELEMENTS}
            rows.insert(FIRST_SOLVERS + 1, (smallest | uneven, *SOLVED[0]))
    edges = [(x, *SOLVED[0]) for x in _list_edges(chooser)]
    if _list_durations(model):
        rows[FIRST_SOLVERS:FIRST_SOLVERS] = edges
        rows.insert(0, (_choose_short(given), *SOLVED[0]))
    else:
        rows += edges
    for wanted, sizes, slots, conflicts in rows:
        for sized in chooser.nearest(wanted):
            instance = chooser.narrow(
                bind(model, given.name, sized.sizes), max(ELEMENTS, min(MAX_ELEMENTS, sizes[1]))
            )
            room = slots + has_quorums if _can_use_slots(instance, has_quorums) else 0
            if (shape := (instance.sizes, instance.vars, room)) not in seen:
                seen.append(shape)
                yield instance, room, conflicts


def _list_durations(model: Model) -> set[str]:
    """Returns the offsets if there are several, such as a lease and a skew."""
    offsets = _list_offsets(model)
    return offsets if len(offsets) > 1 else set()


def _list_offsets(model: Model) -> set[str]:
    """Returns the parameters that are added to numbers, or subtracted."""
    nodes = walk_with_definitions(model, *model.actions, *model.properties)
    added = (x.args[1] for x in nodes if isinstance(x, ir.Apply) and x.op in ("add", "sub"))
    return {x.name for x in added if isinstance(x, ir.Param)}


def _can_use_slots(instance: Instance, has_quorums: bool) -> bool:
    """Slots know neither forgeries nor channel ghosts, and are too few for quorums of messages."""
    if instance.has_channels or any(x.kind == "byzantine" for x in instance.actions):
        return False
    if has_quorums and instance.network == "set":
        return sum(types.card(x.full) for x in instance.messages.values()) > MAX_MESSAGES
    return bool(instance.messages)


def _reduce_sizes(given: Instance) -> Sizes:
    """A limit on amounts stays above the spec's own numbers, or some steps could not happen."""
    fixed = _list_counts(given.model) | find_range_bounds(given.model)
    most = max(MAX_GIVEN, min(MAX_MAGNITUDE, 2 * max(list_literals(given.model), default=0)))
    return {x: min(n, MAX_GIVEN if x in fixed else most) for x, n in open_sizes(given).items()}


def _list_counts(model: Model) -> set[str]:
    """Returns the sizes that are numbers of identities."""
    return {*model.sorts, *find_parameters([*list_identities(model)])}


def _choose_sizes(
    given: Instance, identities: int, ranges: int, others: int, spread: int = 0
) -> Sizes:
    """spread: is added to every second number, so that no lemma confuses two."""
    model = given.model
    counts = _list_counts(model)
    ends = find_range_bounds(model)
    sizes = {
        name: identities
        if name in counts
        else (ranges if name in ends else others) + spread * (i % 2)
        for i, name in enumerate(open_sizes(given))
    }
    if voters := set(list_families(model).values()):
        # Votes multiply with everything else, so only the voters grow.
        sizes |= {name: 2 for name in counts - voters if name in sizes}
        # If the ballots are `proposers * rounds`, fewer rounds give as many.
        for whole in (x for x in model.types.values() if isinstance(x, types.Int)):
            factors = find_parameters([whole]) & sizes.keys()
            if factors & counts:
                sizes |= {name: max(1, (sizes[name] + 1) // 2) for name in factors - counts}
    return sizes


def _has_few_choices(instance: Instance) -> bool:
    """A walk lists all values of a parameter before it draws one."""
    chosen = [t for action in instance.actions for _, t in action.params]
    return all(types.card(t) <= MAX_CHOICES for t in chosen)


def _sample(walkers: list[Walker], statistics: Statistics) -> Iterator[Samples]:
    draw = Random(0).random
    for _ in range(MAX_SAMPLES):
        snapshots = []
        for walker in list(walkers):
            try:
                snapshots += walker.sample()
            except TooLarge, DomainTooLarge:
                walkers.remove(walker)
        if snapshots:
            # The first rows of a table stand for all, so the rare states are mostly among them.
            snapshots.sort(key=lambda x: draw() * (RARE_WEIGHT if x.get(IS_COMMON) else 1))
            statistics.states += len(snapshots)
            yield Samples(snapshots)


def _add_senders(model: Model) -> Model:
    """Makes all messages store their senders, as the ghosts of channels do."""
    messages = dict(model.messages)
    for name, senders in model.senders.items():
        messages[name] = replace(messages[name], sender=model.processes[min(senders)].ident)
    return replace(model, messages=messages)


def _relax(model: Model, given: Instance, is_ordered: bool) -> Model:
    name = given.name
    network = NetworkKind.BAG if given.network == "fifo" and not is_ordered else given.network
    decl = model.instances.get(name, InstanceDecl(name))
    many = ir.Const(types.INT, FAULTS)
    faults = tuple(x if x.kind == "byzantine" else replace(x, budget=many) for x in decl.faults)
    decl = replace(decl, faults=faults, bound=None, steps=None, network=None)
    return replace(
        model,
        network=replace(model.network, kind=network, capacity=None),
        messages={name: replace(x, cap=None) for name, x in model.messages.items()},
        instances=model.instances | {name: decl},
    )
