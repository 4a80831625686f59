"""Lets `spectrace sweep` treat a TLA+ module like a spec in spectrace's own language.

A sweep runs a command for many instances and sizes of a spec, and plan.py validates their names
against the spec's `Model` beforehand. `SweptModule` offers the same attributes for a module: its
`.cfg` files are the instances, and its constants the parameters.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.loading import LoadOptions, find_tla_options
from spectrace.core.interface.spec import Model
from spectrace.experiments.sweeps.kind import DATA, quote_value, split_commas


class SweptModule:
    """What planning needs of a module, under the names that a `Model` has for it."""

    sorts = messages = ()

    def __init__(self, spec: str, libraries: Sequence[str] = ()) -> None:
        from spectrace.core.interface.loading import OpenModel  # slow to import

        self.path = spec_files.find(spec)
        configs = spec_files.find_configs(self.path) or [self.path.with_suffix(".cfg")]
        folders = split_commas(",".join(libraries))
        options = [
            find_tla_options(self.path, LoadOptions(config=config, library=folders))
            for config in configs
        ]
        models = [OpenModel(each).model for each in options if each]
        self.name = models[0].name
        self.source = models[0].sources[0]
        self.instances = [config.stem for config in configs]
        self.params = list(dict.fromkeys(c.name for model in models for c in model.constants))
        # `texts` is hashed to identify stored runs (`plan.hash_spec`), so it has to change whenever
        # their results may.
        self.texts = list(dict.fromkeys(s.text for model in models for s in model.sources))
        # A model's second text is its configuration. Duplicates were just dropped, so if some
        # configurations are equal, add the full list to record which.
        config_texts = [model.texts[1:2] for model in models]
        if any(config_texts.count(text) > 1 for text in config_texts):
            self.texts.append(repr(config_texts))
        if any(model.may_read_data for model in models):
            self.texts.append(DATA)  # so that no row counts that does not say what it has read

    def find_config(self, name: str) -> str:
        """The name of a configuration, which is given with or without `.cfg`."""
        stem = name.removesuffix(".cfg")
        if stem not in self.instances:
            hint = suggest_name(stem, self.instances) or f"there are {', '.join(self.instances)}"
            raise UsageError(f"{self.name} has no configuration `{name}`", hint)
        return stem

    def validate_constant(self, name: str, value: Any) -> int | bool | str:
        """Returns the value for a constant, or raises UsageError.

        A string is in the syntax of configurations, such as "{a, b}", and only the run checks it.
        """
        if name not in self.params:
            raise UsageError(
                f"{self.name} has no constant `{name}`", suggest_name(name, self.params)
            )
        if not isinstance(value, int | str):
            raise UsageError(f"{quote_value(value)} is no value of a constant", 'a set is "{a, b}"')
        return value


SweptSpec = Model | SweptModule


def find_lemma_file(spec: str) -> Path | None:
    """Where `prove` looks for the lemmas of a spec in either language."""
    if spec_files.is_tla(spec):
        from spectrace.proofs.tla.lemma_module import SUFFIX  # slow to import

        return Path(spec).with_name(f"{Path(spec).stem}{SUFFIX}.tla")
    return spec_files.lemma_file(spec)
