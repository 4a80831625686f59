"""Random counters with their drivers: a broken part is noticed, and an idle addition is not."""

from __future__ import annotations

import random
import time
from pathlib import Path
from typing import Any

import pytest
from tiers import for_seeds

import spectrace
from spectrace.testing import Driver, action

pytestmark = pytest.mark.verdict


class Counters:
    """For each name: a variable, an action that counts it round, and an invariant."""

    def __init__(self, rng: random.Random, folder: Path) -> None:
        self.folder = folder
        self.is_tla = rng.random() < 0.5
        self.sizes = {name: rng.randint(2, 3) for name in rng.sample("abcdef", rng.randint(2, 3))}
        self.limits = dict(self.sizes)
        self.observed = set(self.sizes)
        self.with_result = {name for name in self.sizes if rng.random() < 0.5}
        self.returning = set(self.with_result)
        self.guards = dict.fromkeys(self.sizes, 0)
        self.wrong_values: set[str] = set()
        self.wrong_results: set[str] = set()
        self.members: dict[str, Any] = {}

    def write_spec(self) -> Path:
        lines = ["protocol counters"]
        for x, size in self.sizes.items():
            lines += [f"var {x}: 0..{size - 1} = 0", f"invariant Low_{x}: {x} < {self.limits[x]}"]
            lines += [f"action Up_{x}" + f"(result: 0..{size})" * (x in self.with_result)]
            lines += [f"    require result == {x}"] * (x in self.with_result)
            lines += [f"    require {x} >= {self.guards[x]}", f"    {x} := ({x} + 1) % {size}"]
        (self.folder / "counters.spec").write_text("\n".join(lines) + "\n")
        return self.folder / "counters.spec"

    def write_module(self) -> Path:
        names = list(self.sizes)
        lines = ["---- MODULE Counters ----", "EXTENDS Naturals", f"VARIABLES {', '.join(names)}"]
        lines.append("Init == " + " /\\ ".join(f"{x} = 0" for x in names))
        calls = []
        for x, size in self.sizes.items():
            head = f"Up_{x}(result) == result = {x} /\\" if x in self.with_result else f"Up_{x} =="
            others = ", ".join(other for other in names if other != x)
            update = f"{x}' = ({x} + 1) % {size} /\\ UNCHANGED <<{others}>>"
            lines += [f"{head} {x} >= {self.guards[x]} /\\ {update}"]
            lines += [f"Low_{x} == {x} < {self.limits[x]}"]
            calls.append(f"(\\E r \\in 0..3 : Up_{x}(r))" if x in self.with_result else f"Up_{x}")
        lines += ["Next == " + " \\/ ".join(calls), "===="]
        (self.folder / "Counters.tla").write_text("\n".join(lines))
        invariants = " ".join(f"Low_{x}" for x in names)
        (self.folder / "Counters.cfg").write_text(f"INIT Init NEXT Next INVARIANTS {invariants}")
        return self.folder / "Counters.tla"

    def make_method(self, x: str) -> Any:
        def count(driver: Any) -> int | None:
            old = driver.values[x]
            driver.values[x] = (old + 1 + (x in self.wrong_values)) % self.sizes[x]
            return old + (x in self.wrong_results) if x in self.returning else None

        return action(f"Up_{x}")(count)

    def drive(self, **options: Any) -> Any:
        members = {f"Up_{x}": self.make_method(x) for x in self.sizes}
        members["setup"] = lambda driver: setattr(driver, "values", dict.fromkeys(self.sizes, 0))
        members["observe"] = lambda driver: {x: driver.values[x] for x in self.observed}
        spec = self.write_module() if self.is_tla else self.write_spec()
        driver = type("Counting", (Driver,), members | self.members, spec=spec)
        return spectrace.drive(driver, steps=30, saved=False, shrink=False, strict=True, **options)


def fail(_: object) -> None:
    raise AssertionError


def break_value(case: Counters, x: str, rng: random.Random) -> str:
    case.wrong_values.add(x)
    case.observed -= {x} if rng.random() < 0.7 else set()
    return x


def break_result(case: Counters, x: str, rng: random.Random) -> str:
    case.returning.add(x)
    case.wrong_results.add(x)
    return f"Up_{x}"


def break_idle_action(case: Counters, x: str, rng: random.Random) -> str:
    case.wrong_values.add(x)
    case.guards[x] = 1
    return f"Up_{x}"


def break_invariant(case: Counters, x: str, rng: random.Random) -> str:
    case.limits[x] = rng.randrange(case.sizes[x])
    return f"Low_{x}"


def break_hook(case: Counters, x: str, rng: random.Random) -> str:
    name = rng.choice(["teardown", "tear_down", "restart", "lose", f"Down_{x}", "invariant"])
    case.members[name] = fail
    return name


BREAKS = [break_value, break_result, break_idle_action, break_invariant, break_hook]


@pytest.mark.slow
@for_seeds(range(14), 300)
def test_break_one_thing(seed: int, tmp_path: Path) -> None:
    rng = random.Random(seed)
    case = Counters(rng, tmp_path)
    item = BREAKS[seed % len(BREAKS)](case, rng.choice(list(case.sizes)), rng)
    result = case.drive()
    assert result.exit != 0, result
    if result.verdict == "accept":
        assert item in [entry["subject"] for entry in result.data()["not_checked"]], result
        case.members["not_checked"] = [entry.subject for entry in result.not_checked]
        assert case.drive().exit == 0


@pytest.mark.slow
@for_seeds(range(8, 14), 300)
def test_add_nothing(seed: int, tmp_path: Path) -> None:
    rng = random.Random(seed)
    case = Counters(rng, tmp_path)
    case.wrong_values = set(rng.sample(list(case.sizes), seed % 2))
    additions = {
        "teardown": rng.choice([lambda _: None, lambda _: time.sleep(0.0001)]),
        "perform": lambda driver, step: Driver.perform(driver, step),
        "_unused": fail,
        **{name: [] for name in ("skip", "outputs", "not_checked", "ignored_messages")},
    }
    case.members = dict(rng.sample(list(additions.items()), 3))
    result = case.drive(seed=seed)
    assert (result.exit, result.not_checked) == (14 if case.wrong_values else 0, []), result


@pytest.mark.parametrize("where", ["teardown", "setup"])
def test_nothing_hides_a_failure_that_was_seen(where: str, tmp_path: Path) -> None:
    has_failed = []

    class Once(Driver, spec=Counters(random.Random(0), tmp_path).write_spec()):
        def perform(self, step: Any) -> None:
            has_failed.append(True)
            raise ValueError("seen once")

    setattr(Once, where, lambda _: pytest.skip() if has_failed else None)
    try:
        result = spectrace.drive(Once, saved=False)
    except pytest.skip.Exception:
        pytest.fail("the failure has become a skip")
    assert result.verdict == "reject" and "seen once" in str(result)


@pytest.mark.parametrize(("setting", "name"), [("hide seen", "Unseen"), ("view n", "Stops")])
def test_a_property_that_the_instance_drops_is_listed(
    setting: str, name: str, tmp_path: Path
) -> None:
    file = tmp_path / "flip.spec"
    file.write_text(
        "protocol flip\nvar n: 0..1 = 0\nghost seen: bool = false\n"
        "action Flip\n    n := 1 - n\n    seen := true\n"
        "invariant Unseen: not seen\nliveness Stops: eventually always n == 0\n"
        f"instance only:\n    {setting}\n"
    )

    class Flip(Driver, spec=file):
        checks_itself = True

        def perform(self, step: object) -> None:
            pass

    result = spectrace.drive(Flip, steps=5, saved=False)
    assert name in [entry.subject for entry in result.not_checked if not entry.is_excused]
