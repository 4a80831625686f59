"""Changes that must not change a decided verdict.

The oracle follows the manual, so it cannot notice a bad rule. These laws compare the product only
with itself. Each takes a case, and returns whether it could be applied. It raises Finding.
"""

from __future__ import annotations

import re
from dataclasses import replace
from unittest.mock import patch

import spectrace
from fuzz import thresholds
from fuzz.comparing import FAILURES
from fuzz.composed.specs import LEMMAS
from fuzz.diagrams import compare_diagrams
from fuzz.product import Finding, Outcome

PROOF = {"unbounded": False, "time_limit": 5.0, "jobs": 1, "max_memory": 1 << 30}
SMALLEST = {f"core.spec.typed.capacities.FIRST_{x}": 1 for x in ("ELEMENTS", "MAGNITUDE", "DEPTH")}
LATE_GUARD = r"[:+-]= .*\n(?: +(?! |action|on ).*\n)*? +(require|choose) "
DECIDED = ("holds", *FAILURES)


def check(case, text=None, **options) -> Outcome:
    """Each call writes the spec to a new path, for which nothing is cached."""
    text = text or case.text
    return case.workspace.check(text, case.write(text), **options)


def compare(law: str, one: Outcome, other: Outcome, exactly: bool = True) -> bool:
    """Unless `exactly`, they may show different failures."""
    if one.verdict not in DECIDED or other.verdict in ("unknown", "not_inductive", "unable"):
        return False
    is_same = (one.verdict, one.property) == (other.verdict, other.property)
    if not is_same and (exactly or not {one.verdict, other.verdict} <= set(FAILURES)):
        raise Finding(f"{law} changes the verdict", f"{one.message}\n\n{other.message}")
    return True


def drop_idle_bound(case) -> bool:
    """A bound is idle if it excludes no state even when the variables have more room."""
    text = case.text.text
    unbounded = re.sub(r"(?m)^( +bound ).*", r"\1true", text)
    if unbounded == text:
        return False
    roomy = re.sub(r"(?m)^( *(?:var|ghost|durable) \w+: [^=]*?)\b0\.\.3 =", r"\1-99..99 =", text)
    roomy = roomy.replace("(item: 0..3,", "(item: -99..99,")
    whole = check(case, case.text.with_text(roomy), engine="python")
    if whole.verdict not in ("holds", "violated") or whole.result.cut or whole.result.excluded:
        return False
    # A step may also end outside the bound at a false guard. Without an overflow, that is no cut.
    if re.search(LATE_GUARD, text):
        return False
    plain = check(case, case.text.with_text(unbounded), engine="python")
    return compare("an idle bound", plain, check(case, engine="python"), exactly=False)


def add_lemma_file(case) -> bool:
    """A ghost reads every number after every step, and a true lemma reads the ghost."""
    if LEMMAS in case.text.files:
        return False
    lines = []
    for i, part in enumerate(re.split(r"(?m)^(?=\S)", case.text.text)):
        head = part.splitlines()[0] if re.match("(single )?process ", part) else ""
        if head or (not i and "process " not in case.text.text):
            indent, scope = ("    ", part) if head else ("", case.text.text)
            names = re.findall(rf"(?m)^{indent}(?:var|durable) (\w+):", scope)
            same = " and ".join([*(f"{name} == {name}" for name in names), "true"])
            ghost = [f"ghost seen_{i}: bool = true", "def after_step()", f"    seen_{i} := {same}"]
            lines += [head, *(indent + line for line in ghost)]
            lines.append(f"lemma Seen_{i}: seen_{i} == seen_{i}\n")
    extended = replace(case.text, files=case.text.files | {LEMMAS: "\n".join(lines)})
    actual = check(case, extended, engine="python")
    is_refused = actual.verdict == "refused"  # as where the spec has its own `after_step`
    return not is_refused and compare("a lemma file", check(case, engine="python"), actual)


def shrink_capacities(case) -> bool:
    """Starts with the smallest capacities, and then with those that this has left in the cache."""
    reference = check(case, engine="python")
    path = case.write(case.text)
    with thresholds.lowered(SMALLEST):
        empty, full = (case.workspace.check(case.text, path, engine="native") for _ in range(2))
    compare("a full cache", empty, full)
    return not case.expected.graph.view and compare("a small capacity", reference, empty)


def stop_trial_search(case) -> bool:
    reference = check(case, engine="python")
    method = "k-induction" if case.seed % 3 == 0 else "induction"
    limits = spectrace.Limits(max_states=1)
    with patch("spectrace.proofs.trial_sizes.SIZING_LIMITS", limits):
        proof = case.workspace.run(
            spectrace.prove, case.text, case.write(case.text), method=method, **PROOF
        )
    # A proof is only about safety, and ignores a view.
    if (proof.verdict == "holds" and not case.expected.safety) or case.expected.graph.view:
        return False
    return proof.verdict in DECIDED and compare("a short trial", reference, proof, exactly=False)


def reduce(case) -> bool:
    reference = check(case, engine="python", strict=True)
    with thresholds.lowered(SMALLEST if case.seed % 2 else {}):
        reduced = check(case, reduce=True, strict=True, audit=True)
    if reduced.verdict == "usage" or not compare("--reduce", reference, reduced, exactly=False):
        return False
    if reference.result.exit == 0 and reduced.result.exit != 0:
        raise Finding("--reduce fails --strict", reduced.message)
    return True


def use_diagrams(case) -> bool:
    return compare_diagrams(case.path, case.seed, case.expected) is not None


LAWS = {
    "idle bound": drop_idle_bound,
    "lemma file": add_lemma_file,
    "capacities": shrink_capacities,
    "short trial": stop_trial_search,
    "reduce": reduce,
    "diagrams": use_diagrams,
}
