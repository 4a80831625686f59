"""One value is changed in the log of a chain of nodes, and the report has to name its line.

That is demanded wherever a brute force finds no other line whose change would repair the log. It
also judges each verdict, so it tests the counting of messages that spares the search.
"""

import json
import random
import re
from collections import Counter
from functools import cache

import pytest
from tiers import split_seeds

import spectrace

VALUES = range(6)
FIELDS = "n", "total"


class Chain:
    """Node 0 emits numbers. Each other node adds them up, and passes them on with a shift."""

    def __init__(self, seed):
        self.random = rng = random.Random(seed)
        self.nodes = range(rng.choice([2, 3, 3, 4]))
        self.network = rng.choice(["tcp", "tcp", "fifo", "bag"])
        self.shifts = [rng.randrange(3) for _ in self.nodes]
        self.shows_total = [rng.random() < 0.4 for _ in self.nodes]
        self.is_coarse = [rng.random() < 0.4 for _ in self.nodes]

    def write_spec(self):
        text = ["protocol chain", f"network {self.network}"]
        text += [f"message M{k}(n: 0..5)" for k in self.nodes[:-1]]
        for k in self.nodes:
            text += [f"single process N{k}", f"    var total{k}: 0..5 = 0"]
            text += [f"    on M{k - 1}(n)" if k else "    action Emit(n: 0..5)"]
            text += [f"        total{k} := (total{k} + n) % 6"]
            text += [f"        send M{k}((n + {self.shifts[k]}) % 6)"] * (k in self.nodes[:-1])
        return "\n".join(text) + "\n"

    def write_binding(self):
        text = ["[order]", 'by = "time"', 'node = "node"', 'time = "t"', "uncertainty = 4"]
        for k in self.nodes:
            step = f"on M{k - 1}" if k else "Emit"
            text += ["[[event]]", f'when = "node == {k}"', f'do = "{step}(n = n)"']
            text += [f'after.total{k} = "total"'] * self.shows_total[k]
        return "\n".join(text)

    def run(self):
        rng = self.random
        queues = [[rng.choice(VALUES) for _ in range(rng.randint(2, 6))]]
        queues += [[] for _ in self.nodes]
        totals = Counter()
        lines = []
        while ready := [k for k in self.nodes if queues[k]]:
            k = rng.choice(ready)
            n = queues[k].pop(0)
            totals[k] = (totals[k] + n) % 6
            queues[k + 1].append((n + self.shifts[k]) % 6)
            time = len(lines) // 4 * 4 if self.is_coarse[k] else len(lines)
            line = {"t": time, "node": k, "n": n}
            lines.append(line | ({"total": totals[k]} if self.shows_total[k] else {}))
        return sorted(lines, key=lambda line: line["t"])

    def allows(self, lines):
        return self.reaches(lines, len(lines) - 1)

    def reaches(self, lines, last):
        """Can a line happen, together with all earlier ones?"""
        needed = Counter(line["node"] for line in lines[: last + 1])
        logs = [[line for line in lines if line["node"] == k] for k in self.nodes]

        def is_possible(k, done):
            *earlier, line = logs[k][: done[k] + 1]
            waiting = [x for log, count in zip(logs, done) for x in log[count:]]
            if any(x["t"] + 4 < line["t"] for x in waiting):
                return False
            total = sum(x["n"] for x in [*earlier, line]) % 6
            if line.get("total", total) != total:
                return False
            sent = [(x["n"] + self.shifts[k - 1]) % 6 for x in logs[k - 1][: done[k - 1]]]
            received = [x["n"] for x in [*earlier, line]]
            if self.network == "bag":
                return k == 0 or Counter(received) <= Counter(sent)
            return k == 0 or received == sent[: len(received)]

        @cache
        def can_finish(done):
            left = [k for k in self.nodes if done[k] < len(logs[k])]
            steps = (k for k in left if is_possible(k, done))
            return all(done[k] >= needed[k] for k in self.nodes) or any(
                can_finish((*done[:k], done[k] + 1, *done[k + 1 :])) for k in steps
            )

        return can_finish((0,) * len(logs))


def list_changes(lines, at):
    for field in (x for x in FIELDS if x in lines[at]):
        for value in (x for x in VALUES if x != lines[at][field]):
            yield [*lines[:at], lines[at] | {field: value}, *lines[at + 1 :]]


def compare(seeds, folder):
    found = Counter()
    for seed in seeds:
        chain = Chain(seed)
        (folder / "chain.spec").write_text(chain.write_spec())
        (folder / "binding.toml").write_text(chain.write_binding())
        for _ in range(4):
            correct = chain.run()
            at = chain.random.randrange(len(correct))
            lines = chain.random.choice(list(list_changes(correct, at)))
            (folder / "log.ndjson").write_text("".join(json.dumps(x) + "\n" for x in lines))
            result = spectrace.validate(folder / "chain.spec", folder / "log.ndjson")
            shown = f"seed {seed}, line {at + 1}\n{result}"
            assert result.verdict == ("accept" if chain.allows(lines) else "reject"), shown
            if result.verdict == "reject":  # no order gets past the line that is named
                assert not chain.reaches(lines, int(result.place.rpartition(":")[2]) - 1), shown
            others = (n for n in range(len(lines)) if n != at)
            if result.verdict == "reject" and not any(
                chain.allows(repaired) for n in others for repaired in list_changes(lines, n)
            ):
                assert re.search(rf"log\.ndjson:{at + 1}\b", str(result)), shown
                found["blamed" if result.place.endswith(f":{at + 1}") else "named"] += 1
    print(found)
    assert found["blamed"] and found["named"]


@pytest.mark.verdict
def test_a_few_changed_lines_are_named(tmp_path):
    compare(range(1000, 1004), tmp_path)


@pytest.mark.verdict
@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 150, in_ci=30), ids=str)
def test_changed_lines_are_named(seeds, tmp_path):
    compare(seeds, tmp_path)
