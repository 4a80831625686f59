"""TLA+ modules as the sequential objects of histories."""

from __future__ import annotations

import json
import random
from pathlib import Path

import pytest

import spectrace
from spectrace.core.base.errors import UsageError

REGISTERS = {
    "parameter": r"""
VARIABLE value
Init == value = None
Read(v) == v = value /\ UNCHANGED value
Write(v) == value' = v
Cas(old, new, result) == result = (value = old) /\ value' = IF result THEN new ELSE value
Next == \/ \E v \in Nat \cup {None} : Read(v)
        \/ \E a \in Nat : Write(a) \/ \E b \in Nat, ok \in BOOLEAN : Cas(a, b, ok)""",
    "variable": r"""
VARIABLES value, ret
Init == value = None /\ ret = None
Get == ret' = value /\ UNCHANGED value
Put(v) == value' = v /\ ret' = "ok"
CAS(old, new) == ret' = (value = old) /\ value' = IF ret' THEN new ELSE value
Next == Get \/ \E a \in 0..2 : Put(a) \/ \E b \in 0..2 : CAS(a, b)""",
    "keys": r"""
VARIABLE store
Init == store = [k \in {"x", "y"} |-> None]
Read(k) == \E result \in {store[k]} : UNCHANGED store
Write(k, v) == store' = [store EXCEPT ![k] = v]
Cas(k, a, b, res) == res = (store[k] = a) /\ store' = [store EXCEPT ![k] = IF res THEN b ELSE @]
Next == \E k \in DOMAIN store : \/ Read(k) \/ \E v \in Nat : Write(k, v)
                                \/ \E a, b \in Nat, r \in BOOLEAN : Cas(k, a, b, r)""",
}


def check(folder: Path, body: str | None, lines: list[dict], **options):
    (folder / "history.ndjson").write_text("\n".join(map(json.dumps, lines)))
    module = folder / "Object.tla"
    module.write_text(f"---- MODULE Object ----\nEXTENDS Naturals\nCONSTANT None{body}\n====")
    module.with_suffix(".cfg").write_text("INIT Init NEXT Next CONSTANT None = None")
    return spectrace.linearizable(
        folder / "history.ndjson", module if body else "register", **options
    )


def call(process: int, f: str, given: object, answer: object, status: str = "ok", key: str = "x"):
    line = {"process": process, "f": f, "key": key}
    return [line | {"type": "invoke", "value": given}, line | {"type": status, "value": answer}]


def draw_history(rng: random.Random) -> list[dict]:
    calls = []
    for process in range(5):
        a, b = rng.randrange(2), rng.randrange(3)
        forms = [
            ("read", None, rng.choice([a, None])),
            *[("write", a, a)] * 2,
            ("cas", [a, b], [a, b]),
        ]
        calls.append(
            call(process, *rng.choice(forms), rng.choice(["ok", "ok", "info"]), rng.choice("xxy"))
        )
    return [calls[process].pop(0) for process in rng.sample([*range(5)] * 2, 10)]


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("style", REGISTERS)
def test_the_verdicts_are_those_of_the_shipped_register(style: str, tmp_path: Path) -> None:
    rng = random.Random(style)
    verdicts = set()
    for _ in range(12):
        lines = draw_history(rng)
        result = check(tmp_path, REGISTERS[style], lines)
        assert result.verdict == check(tmp_path, None, lines).verdict, str(result)
        verdicts.add(result.verdict)
    assert verdicts >= {"accept", "reject"}


def test_a_rejection_shows_the_state(tmp_path: Path) -> None:
    lines = call(0, "read", None, 2)
    assert "value = None" in str(check(tmp_path, REGISTERS["variable"], lines))
    assert check(tmp_path, REGISTERS["variable"], lines, initial=2).verdict == "accept"


def test_what_the_module_cannot_judge_is_refused(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match=r"v = 7 is not in \{0, 1, 2\}"):
        check(tmp_path, REGISTERS["variable"], call(0, "write", 7, 7))
    with pytest.raises(UsageError, match="Get has none"):
        check(tmp_path, REGISTERS["variable"].replace("ret", "seen"), call(0, "read", None, 2))
