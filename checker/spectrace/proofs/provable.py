"""A `.spec` as strategy.py needs it: its brief search, its proofs, and what follows them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from spectrace.core.interface.loading import bind, model_of, with_faults
from spectrace.core.interface.runtime import limit_loading
from spectrace.core.interface.search import Verdict
from spectrace.core.interface.spec import ir
from spectrace.proofs.first_states import search_briefly
from spectrace.proofs.induction import encoding_in_time
from spectrace.proofs.lemmas import saving
from spectrace.proofs.lemmas.result import VIOLATED, FoundLemmas
from spectrace.proofs.loading import load_for_proof, load_without_lemmas, refuse_changed_forgery
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.proof import make_unencoded_proof
from spectrace.proofs.request import bind_instance, settings_of
from spectrace.proofs.result import Inductive
from spectrace.proofs.strategy import Searched


class ProvableSpec:
    """Raises the errors of loading. `prover` runs and audits the proof of a loaded spec."""

    def __init__(
        self,
        options: ProveArguments,
        faults: str | Sequence[str],
        prover: Callable[[ProveArguments], object],
    ) -> None:
        self._options = options
        self._faults = faults
        self._prover = prover
        self._loaded: dict[bool, ProveArguments] = {}
        self._model = model_of(self.load(options).spec)
        if options.write:  # so that a mistake is reported before the search
            saving.find_destination(self._model.source)

    def load(self, options: ProveArguments) -> ProveArguments:
        """Returns the options with the model, whose lemma file may not fit every proof."""
        if options.unbounded not in self._loaded:
            spec, unused = options.spec, tuple[str, ...]()
            with limit_loading(options.time_limit):
                if options.method != "bmc":
                    spec, unused = load_for_proof(
                        spec, options.instance, options.sizes, options.unbounded
                    )
                if self._faults:
                    spec = with_faults(model_of(spec), options.instance, self._faults)
                    refuse_changed_forgery(spec)
            warnings = options.warnings + unused
            self._loaded[options.unbounded] = replace(options, spec=spec, warnings=warnings)
        loaded = self._loaded[options.unbounded]
        return replace(options, spec=loaded.spec, warnings=loaded.warnings)

    @property
    def has_lemmas(self) -> bool:
        return any(x.kind == "lemma" for x in self._model.properties)

    def search(self, options: ProveArguments, compiles: bool) -> Searched[Inductive]:
        options = self.load(options)
        settings = replace(settings_of(options), deadlock=options.deadlock)
        with encoding_in_time(settings):
            instance = bind_instance(options)
            if instance.model.source.lemmas:  # its ghosts would multiply the states
                instance = bind(load_without_lemmas(instance.model), instance.name, instance.sizes)
        failure, is_exhaustive = search_briefly(instance, settings, compiles)
        if failure is None:
            return Searched(None, is_exhaustive)
        options = replace(options, unbounded=options.unbounded and not options.is_plain)
        is_full = failure.result.error_kind is ir.ErrorKind.NETWORK_FULL
        if options.unbounded and (is_full or failure.result.verdict is Verdict.DEADLOCK):
            return Searched()  # the proof of safety is still wanted
        proof = make_unencoded_proof(instance, settings_of(options), options.unbounded)
        proof.counterexample = failure
        search = FoundLemmas(failure=VIOLATED, violation=failure) if options.find_lemmas else None
        return Searched(Inductive(options, proof, search))

    def prove(self, options: ProveArguments) -> Inductive:
        result = self._prover(self.load(options))
        assert isinstance(result, Inductive)
        return result

    def finish(self, result: Inductive) -> None:
        """Writes the lemmas that were found, and asks cvc5."""
        options = result.options = replace(result.options, time_limit=self._options.time_limit)
        search = result.lemma_search
        if options.write and search and search.lemmas:
            destination = saving.find_destination(model_of(options.spec).source)
            if search.needs_lemma_file:
                destination = destination.with_suffix(".lemmas")
            saving.append_lemmas(destination, search.lemmas)
            search.written_to = str(destination)
            result.proof.is_lemma_file_new = False
        if options.cvc5 and result.is_proved:
            from spectrace.proofs.export import Wording, confirm_proof

            confirm_proof(result, result.proof, Wording())
