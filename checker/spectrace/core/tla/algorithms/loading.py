"""Loads modules that may have PlusCal algorithms, and reports an algorithm that is not checked.

The translation to TLA+ that a file contains "matches" its algorithm, is "stale", or is "missing".
The option `--pluscal` chooses whether that text is checked or a new translation, which is made in
memory. If the verdict is not about the algorithm as it is written, the model gets a warning and a
`NotChecked` entry, which the report lists.

The translator is imported only for a module that has an algorithm.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import Cause, Fix, NotChecked, Unchecked, Weight
from spectrace.core.base.source import Source
from spectrace.core.tla.language.load import LoadedSpec
from spectrace.core.tla.language.modules import read_module
from spectrace.core.tla.language.syntax import Module
from spectrace.core.tla.semantics.model import Algorithm, Model

CHOICES = "choose with `--pluscal algorithm` or `--pluscal translation`"
CHECK_ALGORITHM = Fix("add to the command", ("--pluscal algorithm",))


def load_with_algorithms(load: Callable[..., LoadedSpec], choice: str | None) -> LoadedSpec:
    """Loads a spec by calling `load(read=...)` with a parser that knows about algorithms.

    choice: the value of `--pluscal`. "algorithm" translates every algorithm in memory, and
    "translation" none. By default, missing translations are made if the files do not load without
    them, or have no behaviour. So an algorithm may also be a mere comment on a handwritten spec.

    Raises what `load` does.
    """
    reader = AlgorithmReader(
        translates=("matches", "stale", "missing") if choice == "algorithm" else ()
    )
    try:
        loaded = reader.load(load, is_chosen=choice is not None)
    except SpecErrors, UsageError:
        if choice or not reader.list_untranslated():
            raise
    else:
        model = loaded.model
        if choice or model.init is not None or model.sources[0] not in reader.list_untranslated():
            return loaded
    return AlgorithmReader(translates=("missing",)).load(load, is_chosen=False)


class AlgorithmReader:
    """Parses the modules of one spec, and collects their algorithms.

    translates: in which of the cases "matches", "stale" and "missing" the file's translation is
    replaced by a new one.
    """

    def __init__(self, translates: tuple[str, ...]) -> None:
        self.translates = translates
        self.algorithms: list[Algorithm] = []

    def list_untranslated(self) -> list[Source]:
        return [each.location.source for each in self.algorithms if each.translation == "missing"]

    def load(self, load: Callable[..., LoadedSpec], is_chosen: bool) -> LoadedSpec:
        """Calls `load`, and adds what is known of the algorithms to its model or to its error.

        is_chosen: has the user said with `--pluscal` what to check?
        """
        try:
            loaded = load(read=self.read)
        except SpecErrors as error:
            unchecked = [
                describe_algorithm(each) for each in self.algorithms if not each.is_checked
            ]
            if not unchecked:
                raise
            first, *others = error.diagnostics
            hint = "; ".join(filter(None, [first.hint, *unchecked]))
            raise SpecErrors([replace(first, hint=hint), *others]) from None
        # A stale translation that was replaced in memory gets a warning, but is no omission.
        warnings = [
            describe_algorithm(each) for each in self.algorithms if each.problem and each.text
        ]
        omissions = list(self._list_omissions(loaded.model, is_chosen))
        stale = {each.location.place for each in self.algorithms if each.translation == "stale"}
        urgent = [*warnings, *(entry.warning for entry in omissions if entry.place in stale)]
        urgent += [text for each in self.algorithms for text in each.warnings]
        warnings += [entry.warning for entry in omissions if entry.warning]
        loaded.model = replace(
            loaded.model,
            algorithms=tuple(self.algorithms),
            warnings=(*warnings, *loaded.model.warnings),
            urgent_warnings=tuple(urgent),
            omissions=(*omissions, *loaded.model.omissions),
        )
        return loaded

    def _list_omissions(self, model: Model, is_chosen: bool) -> Iterator[NotChecked]:
        """Yields an entry wherever the verdict is not about an algorithm as it is written."""
        for each in self.algorithms:
            for text in each.warnings:
                # A warning of the translator reads "file:line:column: reason; remedy".
                place, _, problem = text.partition(": ")
                reason, _, remedy = problem.rpartition("; ")
                line = place.rpartition(":")[0]
                yield NotChecked(
                    Unchecked.ALGORITHM,
                    "meaning",
                    reason,
                    remedy,
                    Weight.GAP,
                    Cause.ASSUMED,
                    line,
                    warning=text,
                    declare_as=(f"algorithm meaning: {reason}",),
                )
            warning = ""
            if not each.is_checked:
                reason = f"the translation is stale ({each.problem})"
                if each.translation == "missing":
                    reason = "the file has no translation"
                warning = "" if is_chosen else f"{describe_algorithm(each)}; {CHOICES}"
            elif each.added_fairness and model.temporal_properties:
                reason = f"{each.added_fairness} has added fairness to its translation"
            else:
                continue
            place = each.location.place
            codes = (4803, 4804, 4805) if each.translation == "stale" else ()
            # Only a stale translation stands in for its algorithm. The verdict names the others.
            weight = Weight.GAP if each.translation == "stale" else Weight.REMARK
            yield NotChecked(
                Unchecked.ALGORITHM,
                "PlusCal",
                reason,
                CHOICES,
                Weight.INTENDED if is_chosen else weight,
                Cause.STALE,
                place,
                warning=warning,
                codes=codes,
                fix=None if each.is_checked else CHECK_ALGORITHM,
                declare_as=(f"algorithm with {each.added_fairness}",) if each.is_checked else None,
            )

    def read(self, source: Source, start: int) -> Module:
        if "--algorithm" not in source.text and "--fair" not in source.text:
            return read_module(source, start)
        from spectrace.core.tla.algorithms.reading import read_with_algorithm

        module, algorithm = read_with_algorithm(source, start, self.translates)
        if algorithm:
            self.algorithms.append(algorithm)
        return module


def describe_algorithm(algorithm: Algorithm) -> str:
    place = algorithm.location.place
    if algorithm.translation == "missing":
        return f"{place}: the PlusCal algorithm is not checked: the file has no translation"
    checked = "the algorithm" if algorithm.is_checked else "only the translation"
    return (
        f"{place}: the translation is stale: it does not match the PlusCal algorithm "
        f"({algorithm.problem}), and {checked} is checked"
    )
