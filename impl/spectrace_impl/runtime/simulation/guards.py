"""Finds the guards and the bounds that keep a simulated node from taking a step.

The text of a guard does not tell whether a parameter is a bound: compare `top < limit` with
`len(votes) >= quorum`. So the spec is compiled again with a larger value. The parameter is a bound
if an action that could do nothing can then go on, in the same state.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from itertools import chain, islice

from spectrace.core.interface.errors import Error
from spectrace.core.interface.spec import (
    DomainTooLarge,
    EvaluationError,
    conjuncts,
    ir,
    parts,
    types,
    used_sizes,
)
from spectrace_impl.local_instance import bind_local, size_name_of
from spectrace_impl.runtime.compiled import (
    BlockedStep,
    CompiledProcesses,
    LocalAction,
    LocalStep,
    State,
    get_handled,
)
from spectrace_impl.runtime.core import Core
from spectrace_impl.runtime.drawing import MAX_UNIFORM
from spectrace_impl.runtime.protocol import UNBOUNDED


def _try_action(core: Core, action: LocalAction, state: State) -> Iterator[LocalStep | BlockedStep]:
    """Yields the outcomes of an action, or of a handler for waiting messages, without effect."""
    me = core.address.identity
    # A larger bound may add keys to a map, which the state lacks.
    with suppress(EvaluationError, LookupError):
        if handled := get_handled(action.action):
            for e in (e for e in reversed(core.inbox) if e.message == handled):
                arguments = ((), e.fields, e.sender) if e.id else (e.fields,)  # or it is a notice
                yield action.first(state, me, *arguments)
        else:
            assignments = action.assignments(core.rng, {}, core._candidates)
            is_own = action is core.process.spontaneous.get(action.action.name)
            most = (
                1 if is_own and state is core.state and core.is_ruled_out(action) else MAX_UNIFORM
            )
            yield from (action.first(state, me, x) for x in islice(assignments, most))


def find_guard(core: Core, action: LocalAction, state: State) -> ir.Node | None:
    """Returns a `require` or `choose` that blocks an action; None if it is enabled."""
    guard = None
    for outcome in _try_action(core, action, state):
        if isinstance(outcome, LocalStep):
            return None
        guard = guard or outcome.node
    return guard


def list_steps(core: Core) -> Iterator[LocalAction]:
    yield from core.process.spontaneous.values()
    for handlers in core.process.handlers.values():
        yield from handlers


def describe_guards(core: Core) -> dict[tuple[str, ir.Node], str]:
    """A line for each blocked action of a node, and each handler that lets messages wait."""
    model = core.plan.nodes.instance.model
    lines = {}
    for action in list_steps(core):
        guard = find_guard(core, action, core.state)
        if guard and guard.span:
            text = model.source.snippet(guard.span).strip()
            name = action.action.name
            lines[name, guard] = f"{name}: `{text}` ({model.place(guard)})"
    return lines


def has_number(guard: ir.Node) -> bool:
    conditions = conjuncts(guard.cond) if isinstance(guard, ir.Require) else ()
    return any(isinstance(x.type, types.Int) for each in conditions for x in parts(each))


def _can_act(core: Core, action: LocalAction) -> bool:
    steps = (x for x in _try_action(core, action, core.state) if isinstance(x, LocalStep))
    return any(step.sent or step.state != core.state for step in steps)


def find_bounds(cores: Sequence[Core], taken: Container[str]) -> dict[str, str]:
    """Returns the parameter that has stopped each of the `taken` actions, where one has."""
    instance = cores[0].plan.nodes.instance
    model = instance.model
    steps = [(core, x) for core in cores for x in list_steps(core) if x.action.name in taken]
    stopped = [(core, x.action.name) for core, x in steps if not _can_act(core, x)]
    names = {name for _, name in stopped}
    used = used_sizes(tuple(x for x in model.actions if x.name in names), dict(model.defs))
    used -= {size_name_of(process.ident, model) for process in model.processes.values()}
    bounds = {}
    for parameter in sorted(used & model.params.keys()):
        value = instance.sizes[parameter]
        if type(value) is not int or not 0 < value < UNBOUNDED:
            continue
        sizes = {name: instance.sizes[name] for name in (*model.sorts, *model.params)}
        with suppress(Error, DomainTooLarge):  # an `assume` may forbid the larger value
            larger = bind_local(model, instance.name, sizes | {parameter: 2 * value})
            actions = {
                (x.action.process, x.action.name): x for x in CompiledProcesses(larger).actions
            }
            for core, name in stopped:
                if _can_act(core, actions[core.process.name, name]):
                    bounds[name] = parameter
    return bounds


def list_enabled(core: Core) -> Iterator[str]:
    """The actions that a node could take, and the handlers for its waiting messages."""
    process = core.process
    for action in chain(process.spontaneous.values(), *process.handlers.values()):
        if any(isinstance(x, LocalStep) for x in _try_action(core, action, core.state)):
            yield action.action.name
