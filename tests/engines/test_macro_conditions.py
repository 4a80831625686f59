"""Each condition in internals/reduction.md is needed: without it, a verdict is wrong."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from interpreted_kernel import change_kernel
from macro_steps import REDUCTION, always_macro_steps, bind_text

import spectrace
from spectrace.core.base.errors import AuditError, Disagreement
from spectrace.core.engines.reduction.deadlocks import excludes_deadlock
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.spec.typed.operators.table import FALSE

# ctypes only prints an exception in a changed kernel.
pytestmark = [
    pytest.mark.filterwarnings("error::pytest.PytestUnraisableExceptionWarning"),
    pytest.mark.verdict,
]

Fault = Callable[[pytest.MonkeyPatch], None]


def process(name: str, *actions: str) -> str:
    """A process with the flags `a1` to `a3`, if its name is A. `;` separates an action's lines."""
    lines = [f"var {name.lower()}{i}: bool = false" for i in (1, 2, 3)]
    lines += [action.replace("; ", "\n        ") for action in actions]
    return "\n    ".join([f"single process {name}", *lines])


def returning(name: str, value: object) -> Fault:
    return lambda patch: patch.setattr(f"{REDUCTION}.{name}", lambda *_: value)


def rule_returning(name: str, value: object) -> Fault:
    return returning(f"independence.Independence.{name}", value)


def overlooking(name: str) -> Fault:
    """The analysis does not notice that a variable or a message is observed."""
    analyse = Independence.__init__

    def overlook(rules: Independence, *arguments) -> None:
        analyse(rules, *arguments)
        assert rules.visible.pop(name, None) or rules.observed.pop(name)

    return lambda patch: patch.setattr(Independence, "__init__", overlook)


def changing(right: str, wrong: str) -> Fault:
    return lambda patch: change_kernel(patch, right, wrong)


def without_obstacles(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Independence, "obstacle", None)


SETS_A1 = "action First; require not a1; a1 := true"
SETS_A2 = "action Second; require a1; a2 := true"
A = process("A", SETS_A1, SETS_A2)
B = process("B", "action Other; require not b1; b1 := true")
B_SENDS = process("B", "action Tell; require not b1; b1 := true; send M")
A_RECEIVES = process("A", "on M; a1 := true")
A_DISCARDS = process("A", SETS_A1, "on M; discard a1; pass")
B_SENDS_TWO = process("B", "action Tell; require not b1; b1 := true; send M; send N")

# The lines of a spec, its verdict, and the fault that changes this. Only for "deadlock" are
# deadlocks checked.
# Else the search for late deliveries would find what a fault of the reduction has lost.
NEVER_LATE = 'instance i: not_checked "discard M"'
CASES: dict[str, tuple[list[str], str, Fault]] = {
    "an invariant reads it": ([A, B, "invariant I: not a1"], "violated", overlooking("a1")),
    "enabled reads it": ([A, B, "invariant I: not enabled Second"], "violated", overlooking("a1")),
    "a step property reads it": ([A, B, "step S: a1' == a1"], "violated", overlooking("a1")),
    "the bound reads it": (
        [A, B, "invariant I: not b1", "instance i: bound b1 implies a1"],
        "violated",
        overlooking("a1"),
    ),
    "terminal may fail": (
        [A, B, "terminal: 1 // (0 if a1 else 1) == 1"],
        "spec_fault",
        overlooking("a1"),
    ),
    "a global action reads it": (
        [A, B, "action Copy\n    b2 := a1", "invariant I: not b2"],
        "violated",
        overlooking("a1"),
    ),
    "a global action can disable it": (
        [
            process("A", "action Go; require not a3; a1 := true", f"{SETS_A2}; require a3"),
            B,
            "action Close\n    a3 := true",
            "invariant I: not a2",
        ],
        "violated",
        rule_returning("find_shared", []),
    ),
    "it assigns a ghost the value that it has": (
        [
            "ghost g: bool = false\nghost seen: bool = false",
            process("A", f"{SETS_A1}; g := false", f"{SETS_A2}; seen := g"),
            process("B", "action Mark; g := true"),
            "invariant I: not seen",
        ],
        "violated",
        rule_returning("find_shared", []),
    ),
    "sent reads the bag": (
        ["network bag\nmessage M", A_RECEIVES, B_SENDS, "invariant I: b1 implies sent M"],
        "violated",
        overlooking("M"),
    ),
    "in_flight reads the channel": (
        ["network fifo\nmessage M", A_RECEIVES, B_SENDS, "invariant I: b1 implies in_flight > 0"],
        "violated",
        overlooking("M"),
    ),
    "a global handler waits behind the message": (
        [
            "network fifo capacity 2\nmessage M\nmessage N\nmessage R",
            process("A", "on M; pass", "on N; send R; require not a2; a2 := true"),
            f"{B_SENDS_TWO}\n    on R\n        pass",
            "invariant I: not a2",
        ],
        "violated",
        rule_returning("_observe_competition", None),
    ),
    "duplication needs room": (
        [
            "network bag capacity 2\nmessage M\nmessage N",
            A_RECEIVES,
            B_SENDS_TWO,
            process("C", "on N; c2 := c1; c1 := true"),
            "invariant I: not c2",
            "instance i: fault duplication <= 1",
        ],
        "violated",
        rule_returning("_commutes_with_receiving", True),
    ),
    "a send can fail before a guard": (
        [
            "network bag capacity 1\nmessage M",
            A_RECEIVES,
            f"{B_SENDS}\n    action Try\n        send M\n        require b2",
        ],
        "spec_fault",
        returning("independence._has_guard_after_send", False),
    ),
    "it ends a discard": (
        [
            "message M",
            process("A", SETS_A1, "on M; discard not a1; a2 := true"),
            NEVER_LATE,
            B_SENDS,
            "invariant I: not a2",
        ],
        "violated",
        returning("macro_programs._revives", FALSE),
    ),
    "it discards what sent reads": (
        ["message M", A_DISCARDS, B_SENDS, "invariant I: b1 implies sent M"],
        "violated",
        rule_returning("_can_compare", True),
    ),
    "a global action changes the discard too": (
        [
            "message M",
            process("A", SETS_A1, "on M; discard a3 and not a1; a2 := a3"),
            B_SENDS,
            "action Close\n    require b1\n    a3 := true",
            NEVER_LATE,
            "invariant I: not a2",
        ],
        "violated",
        rule_returning("_can_compare", True),
    ),
    "a late discard hides a deadlock": (
        [
            "message M\ntype P = 0..1\nprocess P\n    var shut: bool = self == 1",
            "    action Turn\n        require shut == (self == 1)\n        shut := not shut",
            "    on M\n        discard shut\n        pass",
            B_SENDS,
        ],
        "deadlock",
        rule_returning("_can_compare", True),
    ),
    "a discard may fail": (
        [
            "message M",
            process("A", "on M; discard 1 // (1 if a1 else 0) == 1; pass"),
            B_SENDS,
            "instance i: bound not b1",
        ],
        "spec_fault",
        without_obstacles,
    ),
    "sent reads what would be sent early": (
        [
            "message M",
            A_RECEIVES,
            f"{B}\n    action Tell\n        send M",
            "invariant I: b1 implies sent M",
        ],
        "violated",
        overlooking("M"),
    ),
    "an early send hides a deadlock": (
        ["message M", A_RECEIVES, f"{B}\n    action Tell\n        require not b1\n        send M"],
        "deadlock",
        returning("explore.excludes_deadlock", True),
    ),
    "a handler with a guard does not stay enabled": (
        ["message M", process("A", "on M; require not a1; a1 := true"), B_SENDS],
        "deadlock",
        returning("deadlocks._stays_enabled", True),
    ),
    "only invisible steps lead to a deadlock": (
        [process("A", SETS_A1), B],
        "deadlock",
        returning("explore.excludes_deadlock", True),
    ),
    "a set has a capacity": (
        [
            "message M(n: 0..3) capacity 3",
            process("A", "on M(_); pass", "action Ask; send M(0)"),
            process("B", "action Tell(n: 1..3); send M(n)"),
        ],
        "spec_fault",
        without_obstacles,
    ),
    "it sends": (
        ["message M", A_RECEIVES, B_SENDS, "invariant I: not a1"],
        "violated",
        changing("(f.VISIBLE | f.REVIVES)", "f.REVIVES"),
    ),
    "it changes a visible variable": (
        [A, B, "invariant I: not a1"],
        "violated",
        changing("differs_within(node, successor,", "differs_within(node, node,"),
    ),
    "it does more than send": (
        ["message M", A_RECEIVES, B_SENDS, "invariant I: not b1"],
        "violated",
        changing("is_equal(first, successor, words)", "True"),
    ),
    "an initial state is not saturated": (
        ["message M", A_RECEIVES, process("B", "action Tell; send M"), "invariant I: not a1"],
        "violated",
        changing("failure or n + 1 - is_saturated", "failure or n"),
    ),
    "only its messages are new": (
        ["message M", A_RECEIVES, process("B", "action Tell; send M"), "invariant I: not sent M"],
        "violated",
        changing("is_equal(with_sends, without_sends,", "is_equal(with_sends, with_sends,"),
    ),
    "no invisible steps lead to the result": (
        [A, B, "invariant I: not a1"],
        "violated",
        changing("if is_nearer", "if True"),
    ),
    "a visible step leads from another result to this one": (
        [
            process(
                "A",
                SETS_A1,
                SETS_A2,
                "action Leave; a3 := true",
                "action Return; require a3; a1 := true; a2 := true; a3 := false",
            ),
            B,
            "invariant I: not a2",
            "instance i: bound not a3",
        ],
        "violated",
        changing(
            "not is_visible(space, node, successor):\n            store", "True:\n            store"
        ),
    ),
    "a step fails after an invisible one": (
        [process("A", SETS_A1, "action Fail; a2 := 1 // (0 if a1 else 1) > 1"), B],
        "spec_fault",
        changing("load(load(space, f.EVENT), ERROR_SITE)", "False"),
    ),
    "an invisible step violates a step property": (
        [A, B, "step S: b1 implies b1' != b1"],
        "violated",
        changing("check_step(space, row, row) < 0", "False"),
    ),
    "a visible step violates a step property": (
        [A, B, "step S: a1' == a1"],
        "violated",
        changing("kept = check_step(space, row, successor)", "kept = 1"),
    ),
    "a global step violates a step property": (
        [A, B, "action Close\n    a3 := true", "step S: a3' == a3"],
        "violated",
        changing("load(event, VIOLATED)", "0"),
    ),
    "a global step fails": (
        [A, B, "action Fail\n    a3 := 1 // (0 if a1 else 1) > 1"],
        "spec_fault",
        changing("load(event, ERROR_SITE)", "0"),
    ),
    "every process can get stuck": (
        [process("A", SETS_A1), B],
        "deadlock",
        changing("load(entry, f.STUCK_NODE) >= 0", "load(entry, f.STUCK_NODE) == 0"),
    ),
    "every process is stuck": (
        [process("A", SETS_A1), B],
        "deadlock",
        changing("n if moved else f.FALL_BACK", "n"),
    ),
}


def check(lines: list[str], deadlock: bool = False, audit: bool | str = "full") -> spectrace.Result:
    instance = bind_text("\n".join(["protocol p", *lines, ""]))
    return spectrace.explore(instance, reduce=True, deadlock=deadlock, audit=audit)


@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("name", CASES)
def test_a_condition_is_needed(name: str) -> None:
    lines, verdict, fault = CASES[name]
    with always_macro_steps(tables=False) as patch:
        assert check(lines, verdict == "deadlock").verdict == verdict
        fault(patch)
        assert check(lines, verdict == "deadlock", audit=False).verdict == "holds"


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("name", ["it ends a discard", "duplication needs room"])
def test_the_audit_finds_a_state_without_a_cover(name: str) -> None:
    """No property is violated in the lost states."""
    lines, _, fault = CASES[name]
    lines = [line.replace("invariant", "reachable") for line in lines]
    with always_macro_steps(tables=False) as patch:
        assert check(lines).audit.complete
        fault(patch)
        with pytest.raises(AuditError, match="no stored state covers"):
            check(lines)


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("tables", [False, True])
def test_a_late_forgery_can_violate_a_step_property(tables: bool) -> None:
    lines = [
        "message M",
        process("A", SETS_A1, "on M; require a3; a2 := true"),
        process("B", "action Tell; require b1; send M"),
        "step S: a1 implies a1' != a1",
        "instance i: fault byzantine(B) <= 1",
    ]
    with always_macro_steps(tables):
        assert check(lines, audit=False).verdict == "violated"


@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize(
    "fault",
    [
        returning("macro_programs._revives", FALSE),
        changing("i > 0 and load(successor, 2 * words) & f.REVIVES", "False"),
        changing("discard(space, successor)", "pass"),
    ],
    ids=["not noticed", "not stored", "not removed"],
)
def test_a_message_is_removed_before_its_discard_ends(fault: Fault) -> None:
    reopens = "action Reopen; require a1; a1 := false; a2 := true"
    closes = "action Close; require a3; a1 := true"
    tells = "action Tell; require not a3; a3 := true; send M"
    receiver = process("A", tells, closes, reopens, "on M; discard a1; require a2; late := true")
    lines = ["message M\nghost late: bool = false", receiver, B, "invariant I: not late"]
    lines += ["reachable R: a2", NEVER_LATE]
    with always_macro_steps(tables=False) as patch:
        assert check(lines).verdict == "holds"
        fault(patch)
        with pytest.raises(Disagreement):
            check(lines)


@pytest.mark.slow(drafts=True)
def test_the_bound_cuts_macro_steps() -> None:
    lines = [A, B, "invariant I: not a2", "instance i: bound not a1"]
    with always_macro_steps(tables=False) as patch:
        assert check(lines).verdict == "holds"
        change_kernel(patch, "n += kept", "n += 1")
        with pytest.raises(Disagreement):
            check(lines)


@pytest.mark.slow(drafts=True)
def test_an_early_send_would_block_a_channel() -> None:
    waits = process("A", "on M; require a3", "on N; a1 := true")
    sender = f"{B}\n    action Block\n        send M\n    action Tell\n        require b1\n        send N"
    instance = bind_text(
        f"protocol p\nnetwork fifo\nmessage M\nmessage N\n{waits}\n{sender}\n"
        "invariant I: not a1\nreachable R: b1\n"
    )
    limits = spectrace.Limits(max_states=30)
    with always_macro_steps(tables=False) as patch:
        assert (
            spectrace.explore(instance, limits, reduce=True, deadlock=False).verdict == "violated"
        )
        patch.setattr(Independence, "has_unobserved_sends", True)
        patch.setattr(f"{REDUCTION}.explore.ReducedSearch.measure_witnesses", lambda *_: {})
        assert spectrace.explore(instance, limits, reduce=True, deadlock=False).verdict == "unknown"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "terminal", "is_excluded"),
    [
        ("action Up; require x < 2; x += 1", "forall p: P. x[p] == 2", True),
        ("action Up; require x < 1; x += 1", "forall p: P. x[p] == 2", False),
        ("action Up; require x < 2; require self == 0; x += 1", "forall p: P. x[p] == 2", False),
        ("action Up; require x < 2; x += 1; require x < 2", "forall p: P. x[p] == 2", False),
        ("action Up; require x < 2; choose n in 1..x; x := n", "forall p: P. x[p] == 2", False),
        ("on M; require x < 2; x += 1", "forall p: P. x[p] == 2", False),
        ("action Up; require x < 2; x += 1", "forall p: P. x[p] == 2 and sent M", False),
        ("action Up; require x < 2; x += 1", "forall p: P. x[p] == 2 and x[1 - p] == 0", False),
        ("action Up; require x < 2; x += 1", "forall p: 0..2. p < 2 and x[p] == 2", False),
    ],
)
def test_a_timeout_excludes_deadlocks(action: str, terminal: str, is_excluded: bool) -> None:
    action = action.replace("; ", "\n        ")
    head = "protocol p\nmessage M\ntype P = 0..1\nprocess P\n    var x: 0..2 = 0"
    instance = bind_text(f"{head}\n    {action}\nterminal: {terminal}\n")
    assert excludes_deadlock(instance) == is_excluded
    assert spectrace.explore(instance, engine="python").verdict == (
        "holds" if is_excluded else "deadlock"
    )
