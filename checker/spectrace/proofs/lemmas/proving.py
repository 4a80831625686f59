"""Adds found lemmas to the spec as text, and hands that to the prover of written lemmas.

Every result of a search passes through here, so nothing in the search has to be trusted. A clause
becomes a line such as `lemma Found1: 0 <= free`, and the whole spec is then read again.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from itertools import count

from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_deadline, perf_counter
from spectrace.core.interface.search import Verdict, capacities_of
from spectrace.core.interface.spec import Instance, Model, bind
from spectrace.proofs import shares
from spectrace.proofs.any_size import UnboundedAttempt
from spectrace.proofs.induction import Attempt
from spectrace.proofs.lemmas.patterns import declared_names, load_with_lemma_lines, load_with_lines
from spectrace.proofs.lemmas.result import FoundLemmas
from spectrace.proofs.lemmas.status import Status
from spectrace.proofs.loop_steps import cut_like
from spectrace.proofs.proof import Proof, Settings
from spectrace.proofs.smt import plan as p
from spectrace.proofs.smt.plan import LAST_CONNECTION, Answered

MAX_EXPLORED = 10_000  # states in a search for a violation, if numbers or collections can grow


class _Unproved(Exception):
    """Ends a proof at its first failure."""


def make_attempt(instance: Instance, settings: Settings, unbounded: bool) -> Attempt:
    return UnboundedAttempt(instance, settings) if unbounded else Attempt(instance, settings)


def ask_until_unproved(attempt: Attempt) -> bool:
    """Answers the queries of a proof up to the first failure, and leaves the others unknown.

    Returns False if there was no time to encode them.
    """

    def stop_at_failure(answer: Answered) -> None:
        # POSSIBLE (is an action ever enabled?) and IMPLIED (does an invariant follow from the
        # others?) need not be proved. START is about errors in initial values, which no lemma can
        # prevent.
        if answer.status != "proved" and answer.query.kind not in (p.POSSIBLE, p.IMPLIED, p.START):
            raise _Unproved

    attempt.on_answer = stop_at_failure
    try:
        return attempt.ask()
    except _Unproved:
        attempt.proof.cut_short()
        return True
    finally:
        attempt.on_answer = lambda _: None


@dataclass
class LemmaProver:
    """Proves `instance`, or (unbounded) any size, with the lemmas in `result`.

    A subclass searches for these until `end`. If it fails, it has until `last_end` to select those
    that are worth keeping.
    """

    instance: Instance
    settings: Settings
    unbounded: bool
    seconds: float = shares.WITH_SEARCH.seconds
    result: FoundLemmas = field(default_factory=FoundLemmas)
    status: Status = field(default_factory=Status)

    def __post_init__(self) -> None:
        self.started = perf_counter()
        self.last_end = self.started + self.seconds
        self.end = self.last_end - self.seconds * shares.SALVAGE.fraction
        self.settings = replace(self.settings, end=self.end)
        if self.unbounded and capacities_of(self.instance):  # its states may have no end
            max_states = min(self.settings.max_states, MAX_EXPLORED)
            self.settings = replace(self.settings, max_states=max_states)
        self.model: Model = self.instance.model
        self.are_inductive = False  # are the lemmas of a stopped search so in its small instances?

    def _set_lemmas(self, texts: Iterable[str], needs_lemma_file: bool = False) -> None:
        """Makes these conditions the lemmas of the result, as Found1, Found2 and so on."""
        taken = declared_names(self.model)
        names = (name for number in count(1) if (name := f"Found{number}") not in taken)
        self.result.lemmas = [f"lemma {next(names)}: {text}" for text in texts]
        self.result.needs_lemma_file = needs_lemma_file or bool(self.model.source.lemmas)

    def _prove(self, settings: Settings) -> Proof:
        return self._complete(make_attempt(self._instance_with_lemmas(), settings, self.unbounded))

    def _complete(self, attempt: Attempt) -> Proof:
        """Asks the queries of a proof, up to the first failure.

        A successful proof is stored in `result.proof`. Raises TimeLimitExceeded if there is no time
        to encode it, and KeyboardInterrupt.
        """
        if isinstance(attempt, UnboundedAttempt):
            attempt.refutes_early = False  # only success matters here, not a CTI to show
        if not ask_until_unproved(attempt):
            raise TimeLimitExceeded
        proof = attempt.proof
        if proof.interrupted:
            raise KeyboardInterrupt
        if proof.verdict is Verdict.HOLDS:
            proof.settings = replace(proof.settings, end=self.last_end)  # for the audit
            self.result.proof = proof
        return proof

    def _keep_proved(self, end: float) -> Attempt:
        """Drops lemmas until the prover confirms the rest.

        If it is stopped before that, they stay only if the search has shown them to be inductive.
        """
        result = self.result
        settings = replace(self.settings, end=end)
        try:
            with enforce_deadline(end):
                while True:
                    attempt = make_attempt(self._instance_with_lemmas(), settings, self.unbounded)
                    if not (failed := attempt.list_unproved(result.names)):
                        return attempt
                    named = zip(result.names, result.lemmas, strict=True)
                    result.lemmas = [text for name, text in named if name not in failed]
        except BaseException as stop:
            result.candidates = result.candidates or result.conditions
            if self.are_inductive and isinstance(stop, TimeLimitExceeded):
                result.are_proved = False
            else:
                result.lemmas = []
            raise

    def _instance_with_lemmas(self) -> Instance:
        """The given instance with the lemmas of the result."""
        return bind(self._model_with_lemmas(), self.instance.name, self.instance.sizes)

    def _model_with_lemmas(self) -> Model:
        """Returns the model with the found lemmas, as they are read from their text.

        The reloaded spec lacks the injected faults and the capacities of this run, so these stay.
        """
        load = load_with_lemma_lines if self.result.needs_lemma_file else load_with_lines
        loaded = load(self.model, self.result.lemmas)
        lemmas = [prop for prop in loaded.properties if prop.name in self.result.names]
        model = replace(self.model, source=loaded.source)
        # The ghosts change the variables and steps too. A lowered `network tcp` has none of these.
        if self.result.needs_lemma_file and LAST_CONNECTION not in model.params:
            loaded = cut_like(self.model, loaded)
            model = replace(loaded, instances=model.instances, capacities=model.capacities)
            model = replace(model, assumes=self.model.assumes)
        return replace(model, properties=(*self.model.properties, *lemmas))
