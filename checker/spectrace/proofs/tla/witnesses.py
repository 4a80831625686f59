"""Loads the reference models with which audit.py compares the translation of a TLA+ module.

`prove` loads the module with placeholders for its arbitrary constants, and translates that. A
comparison with a model from the same loader would miss a mistake in the loading, such as a lost
override. So two *witnesses* are loaded in other ways. One is the model that `check` explores. The
other is loaded from the text of the theorem that the report prints, so a theorem that says
something else than was proved is noticed.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache

from spectrace.core.interface.files import Source
from spectrace.core.interface.tla import (
    Assignment,
    Kind,
    LoadedSpec,
    Model,
    Term,
    format_assignment,
    load,
    make,
    parse_config,
    show,
)
from spectrace.proofs.tla.constants import Constants
from spectrace.proofs.tla.lemma_module import with_lemmas
from spectrace.proofs.tla.theorem import OWN_NAME, Theorem


@dataclass
class Witnesses:
    """The two loaders. Each takes terms for the constants that vary in the translation."""

    module: LoadedSpec
    """The module as `check` has loaded it."""
    theorem: Theorem
    constants: Constants

    def load_configured(self, _terms: Mapping[str, Term]) -> Model:
        return self.constants.select_claims(self.module, ())

    def load_stated(self, terms: Mapping[str, Term]) -> Model:
        """Loads the model with the constants that the theorem states.

        Raises SpecErrors if a value cannot be read back.
        """
        theorem = self.theorem
        model = self.module.model
        # An arbitrary constant has its configured value unless `terms` gives another.
        unused = {name: show(self.constants.values[name]) for name in theorem.arbitrary}
        texts = unused | theorem.fixed
        values = {name: _read_value(text, model.model_values) for name, text in texts.items()}
        values |= {name: terms[name] for name in theorem.arbitrary if name in terms}
        # A theorem omits the names that stand for themselves.
        lines = [f"{constant.name} = {constant.name}" for constant in model.constants]
        lines += filter(OWN_NAME.fullmatch, map(format_assignment, self.module.assignments))
        text = "\n".join(["CONSTANT", *lines, *theorem.overrides])
        entries = parse_config(Source("<theorem>", text)).assignments
        words = {entry.name.text: entry.name for entry in entries}
        entries += [Assignment(words[name], None, value) for name, value in values.items()]
        module = self.module.reconfigure(entries)
        # The proof has loaded the stored lemmas too.
        if self.constants.module is not self.module:
            module, _ = with_lemmas(module)
        return self.constants.select_claims(module, self.constants.invariants)


def _read_value(text: str, model_values: tuple[str, ...]) -> Term:
    names = [make(Kind.MODEL_VALUE, data=name) for name in model_values]
    return _load_standard_modules().expression(text, names)


@cache
def _load_standard_modules() -> LoadedSpec:
    text = "---- MODULE Values ----\nEXTENDS Integers, Sequences, TLC\n===="
    return load("<library>/Values.tla", text=text, config_text="")
