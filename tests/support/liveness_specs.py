"""Random specs with fairness, and the comparison of the engines on them."""

from __future__ import annotations

import random
import re

from endless import is_counterexample

from spectrace import Limits, Verdict
from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.engines.native.liveness import edges
from spectrace.core.engines.native.liveness.properties import LivenessChecker
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.python.explore import ReferenceSearch
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.semantics.liveness import (
    build_graph,
    find_unrecoverable_states,
    find_violation,
    quantifier_cases,
)
from spectrace.core.spec.typed.instance import Instance

FAIR = ["", "", "fair ", "fair ", "strongly fair ", "jointly fair ", "jointly strongly fair "]
KINDS = [
    "eventually {p}",
    "always eventually {p}",
    "eventually always {p}",
    "{p} leads_to {q}",
    "{p} leads_to always {q}",
]


def circling_text(number: int) -> str:
    """A small spec with many cycles: two global counters, a counter in each process, and
    messages.
    """
    rng = random.Random(number)
    network = rng.choice(["set", "bag capacity 2", "fifo capacity 1"])

    def number_(where: str) -> str:
        return rng.choice(["x", "y", "0", "1", "2", *(["s", "s"] if where == "process" else [])])

    def condition(where: str) -> str:
        return (
            f"{rng.choice(['x', 'y', *(['s'] if where == 'process' else [])])} "
            f"{rng.choice(['==', '!=', '<'])} {number_(where)}"
        )

    def update(where: str) -> str:
        mine = rng.choice(["s"] if where == "process" else ["x", "y"])
        return f"{mine} := {rng.choice([number_(where), f'({mine} + 1) % 3'])}"

    def action(name: str, where: str) -> list[str]:
        params = rng.choice(["", "", "(b: bool)"])
        guards = [f"    require {condition(where)}" for _ in range(rng.randint(0, 2))]
        sends = (
            [f"    send M({number_(where)})"] if where == "process" and rng.random() < 0.3 else []
        )
        chosen = (
            ["    choose z in {0, 1}", "    x := z"]
            if where == "global" and rng.random() < 0.2
            else [f"    {update(where)}"]
        )
        return [f"{rng.choice(FAIR)}action {name}{params}", *guards, *chosen, *sends, ""]

    text = [
        "protocol circling",
        "sort P",
        f"network {network}",
        "message M(v: 0..2)",
        "var x: 0..2 = 0",
        "var y: 0..2 in {0, 1}",
        "",
    ]
    for n in range(rng.randint(1, 3)):
        text += action(f"Global{n}", "global")
    local = [line for n in range(rng.randint(1, 2)) for line in action(f"Own{n}", "process")]
    local = [re.sub(r"\b[xy]\b", "s", line) if "action" not in line else line for line in local]
    handler = [f"{rng.choice(FAIR)}on M(v)", "    s := v", ""]
    text += ["process P", *(f"    {line}" for line in ["var s: 0..2 = 0", "", *local, *handler])]
    conditions = [condition("global") for _ in range(3)]
    for n, kind in enumerate(KINDS):
        p = rng.choice([*conditions, "s[p] == 1"])
        q = rng.choice([*conditions, "s[p] == 2"])
        text.append(
            f"liveness L{n}: {'forall p: P. ' if 's[p]' in p + q else ''}{kind.format(p=p, q=q)}"
        )
    text.append(f"recoverable Back: {rng.choice([*conditions, 'forall p: P. s[p] == 0'])}")
    return "\n".join([*text, f"instance main: P = {rng.randint(1, 2)}", ""])


def passing_text(number: int) -> str:
    """A small spec whose state holds identities, so that symmetry renames them from step to
    step.
    """
    rng = random.Random(number)
    others = rng.random() < 0.3  # a second sort

    def condition(*names: str) -> str:
        x = rng.choice(names)
        own = ["{x} in want", "{x} not in want", "holder == {x}", "holder != {x}", "at[{x}] == {n}"]
        every = [
            "holder == none",
            "holder != none",
            "want == {{}}",
            "len(want) < {n}",
            "exists a: P. at[a] == {n}",
        ]
        if others:
            own.append("gift[{x}] == none")
            every.append("exists a: P. gift[a] != none")
        if len(names) > 1:
            own += [f"{names[0]} != {names[1]}", f"at[{names[0]}] == at[{names[1]}]"]
        return rng.choice(own * 2 + every if x else every).format(x=x, n=rng.randint(0, 1))

    def update(x: str) -> str:
        own = [
            "want += {{{x}}}",
            "want -= {{{x}}}",
            "holder := {x}",
            "at[{x}] := {n}",
            "at[{x}] := 1 - at[{x}]",
        ]
        if others:
            own += ["choose g in Q", "gift[{x}] := none"]
        done = rng.choice(own if x else ["holder := none", "want := {{}}"]).format(
            x=x, n=rng.randint(0, 1)
        )
        return f"{done}\n    gift[{x}] := g" if done.startswith("choose") else done

    text = ["protocol passing", "sort P", *(["sort Q"] if others else [])]
    text += [
        "var holder: P? = none",
        "var want: set[P] = {}",
        "var at: map P -> 0..1 = {a: 0 for a in P}",
    ]
    text += ["var gift: map P -> Q? = {a: none for a in P}"] if others else []
    for n in range(rng.randint(2, 4)):
        names = rng.choice([["p"], ["p"], ["p"], ["p", "q"], [""]])
        params = ", ".join(f"{x}: P" for x in names if x)
        changes = dict.fromkeys(update(rng.choice(names)) for _ in range(rng.randint(1, 2)))
        # one assignment to each variable
        different = {re.findall(r"want|holder|at\b|gift", x)[0]: x for x in changes}
        text += [f"{rng.choice(FAIR)}action A{n}{f'({params})' if params else ''}"]
        text += [f"    require {condition(*names)}" for _ in range(rng.randint(1, 2))]
        text += [f"    {x}" for x in different.values()]
    for n, kind in enumerate(KINDS):
        names = rng.choice([["p"], ["p"], ["p", "q"], [""]])
        outer = f"forall {', '.join(names)}: P. " if names != [""] else ""
        text.append(
            f"liveness L{n}: {outer}{kind.format(p=condition(*names), q=condition(*names))}"
        )
    text.append(f"recoverable Back: {condition('')}")
    return "\n".join(
        [*text, f"instance main: P = {rng.choice([2, 3, 3])}{', Q = 2' if others else ''}", ""]
    )


def small(instance: Instance) -> bool:
    """Can the reference interpreter explore it completely, without a fault?"""
    result = ReferenceSearch(instance, Limits(max_states=150), deadlock=False).run()
    return result.verdict is Verdict.HOLDS


def agree(text: str, threads: int = 1) -> dict[str, bool] | None:
    """Compares the engines.

    Returns whether each property holds; None if the spec is too large, faults, or cannot be
    bound.
    """
    try:
        instance = bind(load_model(Source("random", text)))
    except BindError:
        return None
    if not small(instance):
        return None
    meant = reference_verdicts(instance)
    for symmetry in (False, True) if any(n > 1 for n in instance.sorts.values()) else (False,):
        exploration = Exploration(instance, symmetry, deadlock=False)
        try:
            exploration.run(threads=threads)
            checker = LivenessChecker(exploration)
            with exploration.search.halting():
                for t in instance.temporal:
                    trace = checker.counterexample(t)
                    assert (trace is None) == meant[t.name], (
                        f"{t.name} with{'' if symmetry else 'out'} symmetry: {meant[t.name]}"
                    )
                    assert trace is None or is_counterexample(instance, t, trace), t.name
                if threads > 1:
                    shared = list_edges(checker.edges)
                    exploration.search.partition.pool.threads = 1
                    assert shared == list_edges(edges.LivenessGraph(exploration))
        finally:
            exploration.close()
    return meant


def list_edges(graph: edges.LivenessGraph) -> list[list]:
    arrays = graph.ends, graph.targets, graph.idle, graph.permutations[graph.edge_perms]
    labels = graph.labels.rows[: graph.labels.count]
    return [*(array.tolist() for array in arrays), sorted(labels.tolist())]


def reference_verdicts(instance: Instance) -> dict[str, bool]:
    """Whether each property holds, by the reference interpreter."""
    g = build_graph(instance)
    return {
        t.name: not (
            find_unrecoverable_states(instance, g, t)
            if t.kind == "recoverable"
            else any(find_violation(instance, g, t, e) for e in quantifier_cases(t))
        )
        for t in instance.temporal
    }
