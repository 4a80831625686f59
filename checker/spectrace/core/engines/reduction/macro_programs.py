"""Derives the programs from which the kernel builds macro steps (native/kernels/search/macro.py).

    LOCAL_STEPS    the local actions, for the one process that the control word names. They send
                   into an outbox, and set a flag at each statement that makes a step visible
    GLOBAL_STEPS   the other actions, unchanged
    DISCARD        removes the discarded messages
    CHECK_STEP     evaluates the bound and the step properties

The first and the last work on a node: a state, a second copy of its variables, and the control
word. The copy is the outbox in the first, and the state before the step in the last.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from spectrace.core.engines.native.kernels.search import macro_fields as f
from spectrace.core.engines.native.programs import join_layouts, strip_program
from spectrace.core.engines.reduction.independence import Discard, Independence, Process
from spectrace.core.spec.lower.layout import Slot
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.lower.packing import StateLayout, rank
from spectrace.core.spec.lower.program import Program, ProgramAction
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Transition, Var
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, fresh_name, number
from spectrace.core.spec.typed.traversal import (
    Block,
    assigned_variables,
    reads,
    rewrite,
    statements,
    subst,
)

COPY = "copy of "  # + the name of a variable or a message
# The variables of the control word.
VISIBLE = "is visible"
REVIVES = "revives a message"
KIND = "acting kind"
IDENTITY = "acting identity of "  # + a kind of process; they all lie in the same bits
KIND_SHIFT = 8
IDENTITY_SHIFT = 32

DISABLED = ProgramAction("disabled", (ir.Require(FALSE),))  # keeps the numbers of the others


def make_control_word(rules: Independence, process: Process) -> int:
    t = rules.identities[process.kind]
    identity = 0 if t is None else rank(t, process.me)
    return list(rules.identities).index(process.kind) << KIND_SHIFT | identity << IDENTITY_SHIFT


def derive_programs(
    rules: Independence, program: Program, layout: StateLayout
) -> Iterator[tuple[int, Program, StateLayout]]:
    """Yields the programs that the spec needs, each with its number and its layout."""
    node = _make_node_layout(rules, layout)
    yield f.LOCAL_STEPS, strip_program(program, node, actions=_lower_local(rules, node)), node
    if len(rules.local) < len(program.actions):
        actions = tuple(DISABLED if i in rules.local else a for i, a in enumerate(program.actions))
        others = strip_program(program, layout, actions=actions, steps=program.steps)
        yield f.GLOBAL_STEPS, replace(others, bound=program.bound), layout
    if removals := _list_removals(rules):
        discard = ProgramAction("discard", Lowering(rules.instance).block(removals))
        yield f.DISCARD, strip_program(program, layout, actions=(discard,)), layout
    if program.steps or program.bound is not None:
        check = strip_program(program, node, actions=(_require_step_properties(program),))
        yield f.CHECK_STEP, replace(check, bound=program.bound), node


def _make_node_layout(rules: Independence, layout: StateLayout) -> StateLayout:
    copy = StateLayout(
        layout.words,
        {COPY + name: slot for name, slot in layout.slots.items()},
        {COPY + name: t for name, t in layout.types.items()},
    )
    identities = {IDENTITY + kind: t for kind, t in rules.identities.items() if t is not None}
    slots = {VISIBLE: Slot(0, 0), REVIVES: Slot(0, 1), KIND: Slot(0, KIND_SHIFT)}
    flags = {VISIBLE: types.BOOL, REVIVES: types.BOOL, KIND: types.Int(0, len(rules.identities))}
    slots |= dict.fromkeys(identities, Slot(0, IDENTITY_SHIFT))
    return join_layouts(join_layouts(layout, copy), StateLayout(1, slots, flags | identities))


def _lower_local(rules: Independence, node: StateLayout) -> tuple[ProgramAction, ...]:
    instance = rules.instance
    variables = {name: Var(name, t, FALSE) for name, t in node.types.items()} | instance.vars
    outgoing = {COPY + name: replace(m, var=COPY + m.var) for name, m in instance.messages.items()}
    lowering = Lowering(replace(instance, vars=variables, messages=instance.messages | outgoing))
    return tuple(
        lowering.action(_instrument(rules, node, action)) if i in rules.local else DISABLED
        for i, action in enumerate(rules.actions)
    )


def _instrument(rules: Independence, node: StateLayout, action: Transition) -> Transition:
    kind = str(action.process)
    position = number(list(rules.identities).index(kind))
    head: list[ir.Stmt] = [ir.Require(apply("eq", ir.Read(node.types[KIND], KIND), position))]
    if (t := rules.identities[kind]) is not None:
        head.append(ir.Require(apply("eq", ir.Read(t, IDENTITY + kind), ir.Local(t, "self"))))
    body = tuple(_flag_visible(rules, action, action.body))
    if rules.takes_observed(action):
        body += (ir.Assign(VISIBLE, (), TRUE),)
    for discard in rules.compared_discards:
        if changed := reads(discard.condition) & assigned_variables(action.body):
            old = {var: ir.Local(node.types[var], fresh_name("old")) for var in sorted(changed)}
            head += [ir.LetStmt(x.name, ir.Read(x.type, var)) for var, x in old.items()]
            body += (ir.IfStmt(_revives(discard, old), (ir.Assign(REVIVES, (), TRUE),), ()),)
    return replace(action, body=(*head, *body))


def _flag_visible(rules: Independence, action: Transition, body: Block) -> Iterator[ir.Stmt]:
    for s in body:
        match s:
            case ir.Send():
                yield replace(s, message=COPY + s.message)
            case ir.IfStmt():
                then = tuple(_flag_visible(rules, action, s.then))
                yield replace(s, then=then, orelse=tuple(_flag_visible(rules, action, s.orelse)))
            case ir.For():
                yield replace(s, body=tuple(_flag_visible(rules, action, s.body)))
            case _:
                yield s
        if isinstance(s, ir.Send) or rules.find_shared(action, s):
            yield ir.Assign(VISIBLE, (), TRUE)


def _revives(discard: Discard, old: dict[str, ir.Local]) -> ir.Expr:
    """Was some message discarded with the `old` values, and is not any more?"""
    before = rewrite(
        discard.condition, lambda e: old.get(e.var, e) if isinstance(e, ir.Read) else e
    )
    revives = both(before, apply("not", discard.condition))
    for name, t in discard.fields.items():
        # The handler itself binds the same names.
        fresh = ir.Local(t, fresh_name("field"))
        body = subst(revives, {name: fresh})
        revives = ir.Quant(types.BOOL, "exists", fresh.name, apply("all", attr=t), body)
    return revives


def _list_removals(rules: Independence) -> Block:
    if rules.instance.network != "set":
        return ()
    every = (s for action in rules.instance.actions for s in statements(action.body))
    removals = (s for s in every if isinstance(s, ir.Assign) and s.var in rules.networks)
    return tuple(dict.fromkeys(removals))


def _require_step_properties(program: Program) -> ProgramAction:
    """An action that is enabled if all step properties are defined and true."""

    def relocate(e: ir.Expr) -> ir.Expr:
        if isinstance(e, ir.Read):
            return ir.Read(e.type, e.var if e.primed else COPY + e.var)
        return e

    conditions = [check.cond for step in program.steps for check in step.checks]
    conditions += [step.expr for step in program.steps]
    return ProgramAction("check", tuple(ir.Require(rewrite(e, relocate)) for e in conditions))
