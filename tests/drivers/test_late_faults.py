"""Walks spread their budget of faults over their length, in `drive` and in `simulate`."""

import pytest

import spectrace
from spectrace.testing import Driver, action

SPEC = """protocol meter
param limit: int = 99
single process Meter
    durable total: 0..99 = 0
    var recent: 0..99 = 0
    action Count
        require total < 99
        total += 1
        recent += 1
invariant LosesLittle: total - recent <= limit
instance one: fault crash(Meter) <= 1
"""


@pytest.fixture
def spec(tmp_path):
    (tmp_path / "meter.spec").write_text(SPEC)
    return tmp_path / "meter.spec"


def test_a_driver_gets_early_and_late_crashes(spec):
    positions = []

    class Meter(Driver, spec=spec):
        total = 0

        @action
        def Count(self):
            self.total += 1

        def restart(self, process):
            positions.append(self.total)

        def observe(self):
            return {"total": self.total}

    assert spectrace.drive(Meter, steps=3000, tour=False, saved=False).verdict == "accept"
    assert min(positions) == 0 and sum(n >= 8 for n in positions) > len(positions) / 3


@pytest.mark.parametrize("engine", ["native", "python"])
def test_simulate_crashes_late_unless_the_fault_has_a_weight(spec, engine):
    options = {"sizes": {"limit": 40}, "traces": 30, "depth": 60, "seed": 1, "engine": engine}
    assert spectrace.simulate(spec, **options).exit == 12
    assert spectrace.simulate(spec, weights={"crash Meter": 1}, **options).exit == 0


@pytest.mark.slow
def test_a_swarm_crashes_late(spec):
    options = {"sizes": {"limit": 40}, "traces": 20_000, "depth": 60, "seed": 1, "threads": 1}
    assert spectrace.simulate(spec, swarm=True, **options).exit == 12
