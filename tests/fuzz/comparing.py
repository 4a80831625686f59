"""Compares what `check` and `prove` report with what the oracle (tests/oracle/) expects."""

from __future__ import annotations

from itertools import permutations, product

from oracle.datatypes import list_values
from oracle.expressions import Environment
from oracle.graph import Graph
from oracle.model import Parameter, Sort
from oracle.values import Identity, Map, Record
from oracle.verdicts import Expected

from fuzz.product import Finding, Outcome

FAILURES = ("violated", "deadlock", "spec_fault")


def compare_check(expected: Expected, actual: Outcome) -> None:
    """Raises Finding."""
    graph = expected.graph
    verdict = (actual.verdict, actual.property if actual.verdict == "violated" else None)
    if verdict not in expected.verdicts:
        raise _differ(f"the verdict {actual.verdict}", expected.verdicts, actual)
    if graph.view:  # which state stands for a view depends on the order of the search
        return
    if verdict == expected.safety and actual.length != expected.length:
        raise _differ("the length of the counterexample", expected.length, actual)
    if actual.verdict == "holds" and not graph.witnesses.items() <= actual.witnesses.items():
        raise _differ("the witnesses", graph.witnesses, actual)
    if actual.verdict == "holds" and graph.skipping:
        listed = {entry.subject.split()[0] for entry in actual.result.not_checked}
        if graph.skipping - listed:
            raise _differ("the properties that skip a step", graph.skipping, actual)
    # A refinement may end the search, or be checked after it.
    if graph.spec.abstract and actual.verdict != "holds":
        return
    counts = expected.counts
    if actual.result.symmetry:
        counts = {"states": count_orbits(graph), "depth": counts["depth"]}
    if not counts.items() <= actual.counts.items():
        raise _differ("the counts", f"{counts}, not {actual.counts}", actual)


def has_given_up(proof: Outcome) -> bool:
    return proof.verdict == "unknown" and proof.result.data().get("stopped_by") != "depth"


def compare_proof(expected: Expected, actual: Outcome, depth: int | None = None) -> None:
    """depth: that of bounded model checking. Raises Finding."""
    if actual.verdict == "holds" and expected.safety:
        raise _differ("a proof", expected.safety, actual)
    if actual.verdict in FAILURES and not _may_fail(expected, actual):
        raise _differ("a counterexample of the prover", expected.verdicts, actual)
    if depth is None or not expected.safety or expected.length >= depth:
        return
    name = actual.result.data()["property"] if actual.verdict == "violated" else None
    if ((actual.verdict, name), actual.length) != (expected.safety, expected.length):
        raise _differ("the result of bmc", (expected.safety, expected.length), actual)


def _may_fail(expected: Expected, proof: Outcome) -> bool:
    """The oracle stops at the first failure, and the prover may show a later one."""
    if expected.safety:
        return proof.length is None or proof.length >= expected.length
    return (proof.verdict, proof.result.data().get("property")) in expected.verdicts


def _differ(what: str, expected: object, actual: Outcome) -> Finding:
    return Finding(f"the oracle contradicts {what}", f"expected: {expected}\n\n{actual.message}")


def count_orbits(graph: Graph) -> int:
    """The number of states up to a renaming of the identities that no parameter names."""
    top = graph.spec.top
    env = Environment(top)
    fixed = {env.evaluate(("name", x.name)) for x in top.names.values() if isinstance(x, Parameter)}
    sorts = [list_values(x, env) for x in top.names.values() if isinstance(x, Sort)]
    sorts = [[x for x in identities if x not in fixed] for identities in sorts]
    renamings = [
        {old: new for sort, order in zip(sorts, orders) for old, new in zip(sort, order)}
        for orders in product(*map(permutations, sorts))
    ]
    return len({frozenset(_rename(state, each) for each in renamings) for state in graph.states})


def _rename(value: object, renaming: dict[Identity, Identity]) -> object:
    """The result is only good for comparing."""
    match value:
        case Identity():
            return renaming.get(value, value)
        case Record():
            return value.name, _rename(value.fields, renaming)
        case Map():
            return frozenset(_rename(entry, renaming) for entry in value.items())
        case frozenset():
            return frozenset(_rename(element, renaming) for element in value)
        case tuple():
            return tuple(_rename(part, renaming) for part in value)
    return value
