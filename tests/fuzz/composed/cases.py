"""The composed spec of one seed, and its comparisons with the oracle."""

from __future__ import annotations

import re
from contextlib import AbstractContextManager, nullcontext
from functools import cached_property
from pathlib import Path
from random import Random
from unittest.mock import patch

from oracle import verdicts
from oracle.graph import FAULT, TooLarge
from oracle.values import Invalid, Unspecified

import spectrace
from fuzz import thresholds
from fuzz.cases import Report
from fuzz.comparing import compare_check, compare_proof, has_given_up
from fuzz.compiled_python import check_compiled
from fuzz.composed.connections import draw_tcp_theme, has_connections
from fuzz.composed.laws import LAWS, PROOF
from fuzz.composed.pythonic import add_python, is_pythonic
from fuzz.composed.scenarios import write_scenario
from fuzz.composed.sharpening import write_invariants
from fuzz.composed.specs import LEMMAS, remove_unused
from fuzz.composed.themes import draw_theme
from fuzz.product import Finding, Outcome, Workspace
from fuzz.tree import Rendered, Switches
from fuzz.trials import Trial
from spectrace.core.spec.language import model_cache

MAX_STATES = 30
MAX_TCP_STATES = 100  # a break multiplies them
MAX_CHARACTERS = 1800
FAULTY_PERCENT = 35  # of the drafts with an evaluation error, which hides the steps after it
COMPARISONS = {
    "interpreter": (spectrace.check, {"engine": "python"}),
    "compiled Python": (check_compiled, {}),
    "default options": (spectrace.check, {"audit": True}),
    "machine code": (spectrace.check, {"symmetry": False}),
    "bmc": (spectrace.prove, {"method": "bmc", "depth": 3, **PROOF}),
    "induction": (spectrace.prove, PROOF),
    "any size": (spectrace.prove, PROOF | {"unbounded": True}),
    **LAWS,
}
LOW_THRESHOLDS = {
    "core.spec.instantiate.folding.FOLD_LIMIT": 0,
    "core.spec.instantiate.bind.MAX_BUILD_COST": 0,
    "core.spec.instantiate.quorums.MAX_LISTED_IDENTITIES": 0,
    "core.spec.instantiate.subsets.MAX_LISTED": 3,
    "core.spec.instantiate.binder.MAX_SHARED_HEIGHT": 2,
    "core.spec.instantiate.network.MASK_LIMIT": 16,
    "core.spec.instantiate.network.MAX_UNSIZED_SET": 2,
    "core.engines.python.lines.MAX_NESTING": 0,
}
# The reasons for which a well-typed spec may be refused. Such a spec does not count as compared.
REFUSALS = [
    "may increase in some iterations",  # only sums at the top level of a loop may go both ways
    "the order of these messages in the channel",  # a loop on fifo may send only to its element
    r"\[E30[123]\](?=(?s:.*)bag).*(\{\}|set)",  # `{}` is a bag only where a bag is plainly expected
    r"is a part of `none`|\[E30\d\].*`\?`",  # such as `[][0][1]`, which has no type
    r"\[E303\](?=.*Req).*Ack",  # two different records are compared
    # `x + x` is taken for a number if x is an element of `{}`
    r"(?s)\[E30\d\](?=.*(number|`int`))(?=.*(set|seq)).* [+-] ",
    "cannot determine whether",  # `enabled`, with a condition after a loop or a `send`
    r"\[E425\]",  # a second name for a value that changes
]
# A sample makes the slow comparisons for one in so many seeds.
SAMPLED = {"bmc": 10, "induction": 10, "any size": 50}
SAMPLED |= {"capacities": 5, "short trial": 10, "reduce": 5}


def sample_comparisons(seed: int) -> list[str]:
    return [name for i, name in enumerate(COMPARISONS) if (seed + i) % SAMPLED.get(name, 1) == 0]


class ComposedCase:
    def __init__(self, seed: int, folder: Path, comparisons=tuple(COMPARISONS)) -> None:
        self.seed = seed
        self.workspace = Workspace(folder)
        self.trials = [Trial(x, frozenset(), frozenset(), frozenset(), 0) for x in comparisons]
        rng = Random(f"composed {seed}")
        self.theme = draw_tcp_theme(rng) if has_connections(seed) else draw_theme(rng)
        if is_pythonic(seed):
            self.theme = add_python(self.theme)
        self.max_states = MAX_TCP_STATES if has_connections(seed) else MAX_STATES
        self.invalid: Rendered | None = None  # a draft that the oracle has refused
        self.is_refused = False
        self.cache: dict[str, object] = {}
        while not self._draw(rng):
            pass
        self.thresholds = self._draw_thresholds(rng)

    @cached_property
    def removals(self):
        return self.spec.number_lines()

    def _draw(self, rng: Random) -> bool:
        """Draws a spec, and returns whether to keep it."""
        self.spec = self.theme(rng).compose()
        try:
            self._explore(frozenset())
            if self._is_worthwhile(rng):
                self._sharpen()
                return True
        except Invalid:
            self.invalid = self.text
        except TooLarge, Unspecified:
            pass
        return False

    def _explore(self, shrinking: Switches) -> None:
        self.shrinking = shrinking
        text = self.spec.render(shrinking)
        text = text.with_text(remove_unused(text.text, text.files.get(LEMMAS, "")))
        if len(text.text) > MAX_CHARACTERS:
            raise TooLarge
        self._ask_oracle(text)

    def _ask_oracle(self, text: Rendered) -> None:
        self.text = text
        self.path = self.write(text)
        self.is_refused = False
        self.expected = verdicts.check(verdicts.load(self.path), self.max_states)

    def write(self, text: Rendered) -> Path:
        path = self.workspace.write(text)
        return path.with_name(LEMMAS) if LEMMAS in text.files else path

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
            if trial.command == "interpreter" and self.invalid and not shrinking:
                self._verify_invalid(self.invalid)
            if not self.is_refused and self._compare(trial.command):
                report.features = {trial.command}
        except Finding as finding:
            report.kind = finding.kind
            report.detail = finding.detail
        return report

    def _verify_invalid(self, text: Rendered) -> None:
        actual = self.workspace.check(text, self.write(text), engine="python")
        # If one variable has no initial value, the errors in those of others may not be reached.
        has_no_start = actual.verdict == "unknown" and not actual.result.distinct_states
        if actual.verdict not in ("refused", "spec_fault") and not has_no_start:
            raise Finding("an invalid spec is accepted", actual.message)

    def _compare(self, comparison: str) -> bool:
        """Returns whether the product gave a result, within its limits. Raises Finding."""
        if comparison in LAWS:
            return LAWS[comparison](self)
        command, options = COMPARISONS[comparison]
        path, lowered = self.path, self.thresholds
        if lowered and comparison == "default options":
            path, lowered = self.write(self.text), {}  # instances are cached by their path
        with thresholds.lowered(lowered), self._choose_cache():
            actual = self.workspace.run(command, self.text, path, **options)
        is_proof = command is spectrace.prove
        if actual.result is None:
            gives_up = is_proof and actual.verdict == "unable"
            # With this threshold, even two initial values count as too many to be listed.
            if (
                "core.spec.instantiate.bind.MAX_BUILD_COST" in lowered
                and " where " in self.text.text
            ):
                gives_up |= bool(re.search(r"over [\d,]+ possible elements", actual.message))
            if comparison != "any size" and not gives_up:
                _verify_refusal(actual)
                self.is_refused = comparison == "interpreter"
            return False
        if not is_proof:
            compare_check(self.expected, actual)
        elif has_given_up(actual):
            return False
        elif comparison != "any size":
            compare_proof(self.expected, actual, options.get("depth"))
        elif actual.verdict == "holds" and self.expected.safety != ("deadlock", None):
            compare_proof(self.expected, actual)
        return True

    def _choose_cache(self) -> AbstractContextManager:
        """Pickling a spec is slow beside interpreting it, so runs that only do that skip it."""
        if any(trial.command not in ("interpreter", "compiled Python") for trial in self.trials):
            return nullcontext()
        return patch.multiple(
            model_cache,
            _read=lambda name, _: self.cache.get(name),
            _write=lambda name, value, _: self.cache.update({name: value}),
        )

    def _draw_thresholds(self, rng: Random) -> thresholds.Values:
        """Some specs are instantiated like large ones."""
        if self.theme.is_large:
            return LOW_THRESHOLDS
        if rng.random() < 0.7:
            return {}
        return {name: value for name, value in LOW_THRESHOLDS.items() if rng.random() < 0.5}


def _verify_refusal(actual: Outcome) -> None:
    if not any(re.search(pattern, actual.message) for pattern in REFUSALS):
        line = next((x for x in actual.message.splitlines() if "error" in x), actual.message[:80])
        raise Finding("refused: " + re.sub(r"`[^`]*`|\b\d+", "_", line), actual.message)
