"""The features whose pairs are counted, and the pairs that cannot occur, with their reasons."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from itertools import combinations

from fuzz.tree import REWRITES, Rendered
from fuzz.trials import COMMANDS, MODES, PROOFS

Pair = tuple[str, str]

# Features of the language, and how to recognise them in a text.
LANGUAGE = {
    "sort": r"^sort ",
    "identity parameter": r"^param \w+: [A-Z]",
    "number parameter": r"^param \w+: int",
    "enum": r"^enum ",
    "record": r"^record ",
    "one of several records": r"^type \w+ = \w+ or ",
    "option": r"\)\?",
    "sequence": r": seq\[",
    "bag": r": bag\[",
    "map": r": map ",
    "open size": r"^ *(var|durable|ghost) \w+: (int|(seq|bag)\[[^,\]]*\])",
    "quorum": r"^quorum ",
    "ghost": r"^ghost ",
    "several initial states": r"^ *(var|durable) [^=\n]* in ",
    "definition": r"^ *def .* = ",
    "procedure": r"^ *def [^=\n]*$",
    "module": r"^ *import ",
    "steps": r"^[a-z ]*steps ",
    "choose": r"^ *choose ",
    "loop": r"^ *for ",
    "global action": r"^([a-z]+ )*action ",
    "single process": r"^single process ",
    "process with identities": r"^process ",
    "addressed message": r"^ *send .* to ",
    "sender": r"^[a-z ]*on .* from ",
    "discard": r"^ *discard ",
    "sent": r"\(sent |in_flight",
    "enabled": r"\(enabled ",
    "restart": r"^ *on restart",
    "crash": r"fault crash",
    "stop": r"fault stop",
    "byzantine": r"fault byzantine",
    "loss": r"fault loss",
    "duplication": r"fault duplication",
    "bound": r"^    bound \(",
    "fairness": r"\bfair ",
    "invariant": r"^(invariant|lemma) ",
    "step property": r"^step ",
    "reachable": r"^reachable ",
    "liveness": r"^liveness ",
    "recoverable": r"^recoverable ",
    "refinement": r"^refines ",
}
NETWORKS = ("set network", "bag network", "fifo network")
FEATURES = (*LANGUAGE, *NETWORKS, *REWRITES, *COMMANDS, *MODES)

TEMPORAL = ("liveness", "recoverable", "refinement", "abstract types reordered")
MESSAGES = (*NETWORKS, "addressed message", "sender", "discard", "sent", "network in instance")
FAULTS = ("crash", "stop", "byzantine", "loss", "duplication", "restart", "faults by flag")
PROCESSES = ("single process", "process with identities", *MESSAGES, *FAULTS)
PROOF_MODES = ("unbounded", "find lemmas", "jobs")

# No feature of the first group goes with another one of the second.
INCOMPATIBLE: list[tuple[Iterable[str], Iterable[str], str]] = [
    (COMMANDS, COMMANDS, "a trial runs one command"),
    (NETWORKS, NETWORKS, "an instance has one network"),
    (["loss", "duplication"], ["set network", "discard"], "a set network needs no such faults"),
    (["discard"], [*NETWORKS[1:], "network in instance"], "only a set network allows `discard`"),
    (["global action"], PROCESSES, "a generated spec has processes or global actions"),
    (["initial choice"], PROCESSES, "a process cannot read a global variable"),
    ([*PROOFS, *PROOF_MODES], TEMPORAL, "`prove` looks at safety only"),
    (["view"], TEMPORAL, "these need all states and steps"),
    (["view"], ["reduce", "resume"], "refused: a view merges nothing else, and is not saved"),
    (["resume"], ["reduce", "python engine"], "refused: only the plain native search is saved"),
    (
        ["python engine"],
        ["reduce", "threads", "disk", "optimised code"],
        "these are features of the native engine",
    ),
    (["scenario"], ["sizes by flag"], "with other sizes a scenario is not checked"),
    (["hide"], ["watch"], "the watched expression might read the hidden ghost"),
    (["hide"], ["step as bound"], "a hidden ghost ends a step property, but cannot end a bound"),
    (["weaken"], ["faults by flag"], "`weaken` has no --faults"),
    (["weaken"], ["procedure inlined"], "its changes are made in the inlined text"),
    (
        ["weaken", "scenario"],
        ["abstract types reordered"],
        "such a spec may be refused, which leaves nothing to compare",
    ),
    (["weaken"], ["step as bound"], "only a verdict shows whether the step property holds"),
    (["oracle"], ["reduce", "state limit"], "the oracle counts all states"),
]


@cache
def reason_against(a: str, b: str) -> str | None:
    """Why two features are never drawn together; None if they can be."""
    for first, second, reason in INCOMPATIBLE:
        if (a in first and b in second) or (b in first and a in second):
            return reason
    if not _commands(a) & _commands(b):
        return "the mode is not one of this command"
    return None


def _commands(feature: str) -> set[str]:
    if feature in MODES:
        return set(MODES[feature].commands)
    return {feature} if feature in COMMANDS else set(COMMANDS)


def language_features(*texts: Rendered) -> set[str]:
    features = set()
    for rendered in texts:
        text = rendered.text + "".join(f"fault {fault}\n" for fault in rendered.faults)
        features |= {name for name, pattern in LANGUAGE.items() if re.search(pattern, text, re.M)}
        features |= {f"{kind} network" for kind in re.findall(r"(?m)^ *network (\w+)", text)[-1:]}
    return features


def pairs_of(features: Iterable[str]) -> set[Pair]:
    return set(combinations(sorted(features), 2))


def possible_pairs() -> set[Pair]:
    return {pair for pair in pairs_of(FEATURES) if not reason_against(*pair)}


def report(covered: set[Pair], with_reasons: bool = False) -> list[str]:
    possible = possible_pairs()
    impossible = pairs_of(FEATURES) - possible
    lines = [
        f"{len(covered & possible):,} of {len(possible):,} possible pairs of {len(FEATURES)} "
        "features"
        f" covered; {len(impossible):,} more are incompatible"
    ]
    lines += _grouped(dict.fromkeys(possible - covered, "not covered"))
    if with_reasons:
        lines += _grouped({pair: f"incompatible, {reason_against(*pair)}" for pair in impossible})
    return lines


def _grouped(remarks: dict[Pair, str]) -> list[str]:
    partners: dict[tuple[str, str], list[str]] = {}
    for (a, b), remark in sorted(remarks.items()):
        partners.setdefault((remark, a), []).append(b)
    return [f"{remark}: {a} with {', '.join(bs)}" for (remark, a), bs in sorted(partners.items())]
