"""The composed spec of one seed, and its comparisons with the oracle."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path
from random import Random

from oracle import verdicts
from oracle.graph import FAULT, TooLarge
from oracle.values import Invalid, Unspecified

import spectrace
from fuzz import thresholds
from fuzz.cases import Report
from fuzz.comparing import compare_check, compare_proof
from fuzz.composed.scenarios import write_scenario
from fuzz.composed.sharpening import write_invariants
from fuzz.composed.specs import LEMMAS, remove_unused
from fuzz.composed.themes import draw_theme
from fuzz.product import Finding, Outcome, Workspace
from fuzz.tree import Rendered, Switches
from fuzz.trials import Trial

MAX_STATES = 30
MAX_CHARACTERS = 1800
FAULTY_PERCENT = 35  # of the drafts with an evaluation error, which hides the steps after it
PROOF = {"time_limit": 3.0, "jobs": 1, "max_memory": 1 << 30}
COMPARISONS = {
    "interpreter": (spectrace.check, {"engine": "python"}),
    "machine code": (spectrace.check, {"symmetry": False}),
    "compiled Python": (spectrace.check, {"engine": "compiled"}),
    "default options": (spectrace.check, {"audit": True}),
    "bmc": (spectrace.prove, {"method": "bmc", "depth": 3, **PROOF}),
    "induction": (spectrace.prove, PROOF),
    "any size": (spectrace.prove, {"unbounded": True, **PROOF}),
}
LOW_THRESHOLDS = {
    "spec.instantiate.folding.FOLD_LIMIT": 0,
    "spec.instantiate.bind.MAX_BUILD_COST": 0,
    "spec.instantiate.quorums.MAX_LISTED_IDENTITIES": 0,
    "spec.instantiate.subsets.MAX_LISTED": 3,
    "spec.instantiate.binder.MAX_SHARED_HEIGHT": 2,
    "spec.instantiate.network.MASK_LIMIT": 16,
    "spec.instantiate.network.MAX_UNSIZED_SET": 2,
}
# The reasons for which a well-typed spec may be refused. Such a spec does not count as compared.
REFUSALS = [
    r"\[E410\]",  # the test that the iterations of a loop commute is conservative
    r"\[E30[123]\](?=(?s:.*)bag).*(\{\}|set)",  # `{}` is a bag only where a bag is plainly expected
    r"is a part of `none`|\[E30\d\].*`\?`",  # such as `[][0][1]`, which has no type
    r"\[E303\](?=.*Req).*Ack",  # two different records are compared
    "calls itself too often",  # a recursion on an `int` that reads the network
    # `x + x` is taken for a number if x is an element of `{}`
    r"(?s)\[E30\d\](?=.*(number|`int`))(?=.*(set|seq)).* [+-] ",
    "cannot determine whether",  # `enabled`, with a condition after a loop or a `send`
    "which needs the name `M",  # channel ghosts in a spec with `enabled M`
]
# A sample makes the slow comparisons for one in so many seeds.
SAMPLED = {"compiled Python": 5, "bmc": 10, "induction": 10, "any size": 50}


def sample_comparisons(seed: int) -> list[str]:
    return [name for i, name in enumerate(COMPARISONS) if (seed + i) % SAMPLED.get(name, 1) == 0]


class ComposedCase:
    def __init__(self, seed: int, folder: Path, comparisons=tuple(COMPARISONS)) -> None:
        self.seed = seed
        self.workspace = Workspace(folder)
        self.trials = [Trial(x, frozenset(), frozenset(), frozenset(), 0) for x in comparisons]
        rng = Random(f"composed {seed}")
        self.theme = draw_theme(rng)
        while True:
            self.spec = self.theme(rng).compose()
            with suppress(Invalid, TooLarge, Unspecified):
                self._explore(frozenset())
                if self._is_worthwhile(rng):
                    break
        self._sharpen()
        self.removals = self.spec.number_lines()

    def _explore(self, shrinking: Switches) -> None:
        self.shrinking = shrinking
        text = self.spec.render(shrinking)
        text = text.with_text(remove_unused(text.text, text.files.get(LEMMAS, "")))
        if len(text.text) > MAX_CHARACTERS:
            raise TooLarge
        self._ask_oracle(text)

    def _ask_oracle(self, text: Rendered) -> None:
        self.text = text
        self.path = self.workspace.write(text)
        if LEMMAS in text.files:
            self.path = self.path.with_name(LEMMAS)
        self.expected = verdicts.check(verdicts.load(self.path), MAX_STATES)

    def _is_worthwhile(self, rng: Random) -> bool:
        graph = self.expected.graph
        if any(failure.kind == FAULT for failure in graph.failures):
            return rng.randrange(100) < FAULTY_PERCENT
        return any(graph.edges) or (bool(graph.states) and rng.random() < 0.2)

    def _sharpen(self) -> None:
        graph = self.expected.graph
        rng = Random(self.seed)
        text = self.text.text
        if rng.random() < 0.8 and graph.witnesses.get("Seen", 0) == 0:
            negation = "" if graph.witnesses else "not "
            text = text.replace("reachable Seen: ", f"invariant Seen: {negation}")
        lines = write_invariants(graph, rng)
        rendered = self.text.with_text(text)
        if LEMMAS in rendered.files:  # only that file can name its ghosts
            rendered.files[LEMMAS] += "".join(
                f"lemma{x.removeprefix('invariant')}\n" for x in lines
            )
            lines = []
        has_data = "message" in text or "choose" in text
        share = 0.6 if "fault " in text else 0.3
        if not graph.failures and rng.random() < (share if has_data else 0.03):
            lines += write_scenario(graph, rng)
        self._ask_oracle(rendered.with_declarations(*lines))

    def run(self, trial: Trial, shrinking: Switches = frozenset()) -> Report:
        self.workspace.calls = []
        self.workspace.texts = {}
        report = Report(trial, calls=self.workspace.calls, texts=self.workspace.texts)
        if shrinking != self.shrinking:
            try:
                self._explore(shrinking)
                self._sharpen()
            except Exception:  # the oracle needs a valid spec, and shrinking may break it
                self.shrinking = None
                return report
        try:
            if self._compare(trial.command):
                report.features = {trial.command}
        except Finding as finding:
            report.kind = finding.kind
            report.detail = finding.detail
        return report

    def _compare(self, comparison: str) -> bool:
        """Returns whether the product gave a result. Raises Finding."""
        command, options = COMPARISONS[comparison]
        with thresholds.lowered(self._draw_thresholds(comparison)):
            actual = self.workspace.run(command, self.text, self.path, **options)
        if actual.result is None:
            gives_up = command is spectrace.prove and actual.verdict == "unable"
            if comparison != "any size" and not gives_up:
                _verify_refusal(actual)
        elif command is spectrace.check:
            compare_check(self.expected, actual)
        elif comparison != "any size":
            compare_proof(self.expected, actual, options.get("depth"))
        elif actual.verdict == "holds" and self.expected.safety != ("deadlock", None):
            compare_proof(self.expected, actual)
        return actual.result is not None

    def _draw_thresholds(self, comparison: str) -> thresholds.Values:
        """Some specs are instantiated like large ones."""
        rng = Random(f"{comparison} {self.seed}")
        if self.theme.is_large and comparison != "default options":
            return LOW_THRESHOLDS
        if comparison == "default options" or rng.random() < 0.7:
            return {}
        return {name: value for name, value in LOW_THRESHOLDS.items() if rng.random() < 0.5}


def _verify_refusal(actual: Outcome) -> None:
    if not any(re.search(pattern, actual.message) for pattern in REFUSALS):
        line = next((x for x in actual.message.splitlines() if "error" in x), actual.message[:80])
        raise Finding("refused: " + re.sub(r"`[^`]*`|\b\d+", "_", line), actual.message)
