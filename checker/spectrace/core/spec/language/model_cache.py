"""Caches models and instances on disk, as building them takes longer than a small search.

An entry is used only if building it again would give the same:

- Its key has the version of spectrace's code, and the text of the spec. Mostly that is the text
  without comments and blank lines, so the locations in an entry are moved when it is read
  (../typed/relocation.py).
- The files that a spec imports or refines are known only after loading, so they cannot be in the
  key. A model lists them with their texts, and `_is_current` compares these with the files.

A stored source, as the nodes of a cluster get it, carries its modules in `Source.imported`. Its
key includes them (`packed`), and no file is compared.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import lru_cache
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from spectrace.core.base import cache
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import Same
from spectrace.core.base.spec_files import find_abstract_spec, find_module, read
from spectrace.core.spec.language.parsing.pasted import normalize
from spectrace.core.spec.typed.cache_keys import code_version, set_cache_key
from spectrace.core.spec.typed.depth import READ_DEPTH, limit_call_depth
from spectrace.core.spec.typed.operators.table import advance_name_counter
from spectrace.core.spec.typed.relocation import find_code, pickle_movable, unpickle_moved

if TYPE_CHECKING:
    from spectrace.core.base.source import Source
    from spectrace.core.spec.language.load import Phrases
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.ir import Expr
    from spectrace.core.spec.typed.model import Model
    from spectrace.core.spec.typed.types import Type

MODELS_IN_MEMORY = 64  # models that are also kept in memory


def model_of(source: Source, refined: bool = True) -> Model:
    """The model of a text. refined: whether to read its abstract specs. Raises SpecErrors."""
    # A lemma file is also kept in `imported`. If it is the only entry, the source is not stored.
    if refined and source.lemmas and len(source.imported) == 1:
        return _model_with_lemmas(source)
    # use the stored modules, not the current files
    if source.imported or (not refined and "refines" in source.text):
        return _stored_model(source, refined)
    model = _cached_model(source)
    if not _is_current(model):
        _cached_model.cache_clear()
        model = _cached_model(source)
    return model


def _model_with_lemmas(source: Source) -> Model:
    """The model of a spec and its lemma file, with the current modules and abstract specs."""
    return _read_or_load(f"lemmas {code_version()} {source.name}\0{source.packed}", source)


def _stored_model(source: Source, refined: bool) -> Model:
    """The model of a source that embeds its modules, or is read without its abstract specs.

    It is cached, as every node of a cluster loads it.
    """
    name = (
        f"stored model {code_version()} {refined} {source.is_stored} {source.name}\0{source.packed}"
    )
    cached: Model | None = _read(name, source)
    if cached:
        return cached
    from spectrace.core.spec.language.load import load_model

    model = load_model(source, refined=refined)
    if not model.refinements and model.source.imported == source.imported:  # it depends on no file
        _write(name, model, model)
    return model


def read_phrase(model: Model, text: str, process: str | None, names: dict[str, Type]) -> Expr:
    """Returns an expression in the scope of a process, or else of a property, and caches it.

    Raises SpecErrors.
    """
    name = f"phrase {code_version()} {process} {names!r} {text!r} {model.source.packed}"
    if data := cache.read(name):
        cached: Expr = unpickle_spec(data)
        return cached
    scope = "process" if process else "property"
    expression = _make_phrases(Same(model)).read(text, scope, names=names, process=process)
    cache.write(name, pickle_spec(expression))
    return expression


@lru_cache(maxsize=1)
def _make_phrases(model: Same[Model]) -> Phrases:
    from spectrace.core.spec.language.load import Phrases

    return Phrases(model.value)


def describe_code(source: Source) -> str:
    """A spec's part of a cache key. Edits of comments and blank lines do not change it."""
    code = "\n".join(find_code(normalize(source).text).values())
    return f"{source.name}\0{source.is_stored}\0{code}"


def rank_lines(source: Source) -> dict[int, int]:
    """The position of each line among those with code; negated, to differ from line numbers."""
    return {line: -i for i, line in enumerate(find_code(normalize(source).text))}


def _read(name: str, source: Source) -> Any:
    data = cache.read(name)
    return unpickle_moved(data, normalize(source)) if data else None


def _write(name: str, value: object, model: Model) -> None:
    with suppress(RecursionError):
        cache.write(name, pickle_movable(value, model))


def pickle_spec(value: object) -> bytes:
    """Pickles a model or an instance for another process, with the counter of fresh names."""
    with limit_call_depth(2 * READ_DEPTH):
        return pickle.dumps((value, advance_name_counter()), pickle.HIGHEST_PROTOCOL)


def unpickle_spec(data: bytes) -> Any:
    """Returns the object that `pickle_spec` was given.

    Advances the counter of fresh names past those that the object uses, so that no name is
    generated twice.
    """
    value, names = pickle.loads(data)
    advance_name_counter(at_least=names)
    return value


@lru_cache(maxsize=MODELS_IN_MEMORY)
def _cached_model(source: Source) -> Model:
    return _read_or_load(f"model {code_version()} {describe_code(source)}", source)


def _read_or_load(name: str, source: Source) -> Model:
    cached: Model | None = _read(name, source)
    if cached and _is_current(cached):
        return cached
    from spectrace.core.spec.language.load import load_model

    model = load_model(source)
    _write(name, model, model)
    return model


def _is_current(model: Model) -> bool:
    """Does every `import` and `refines` of a cached model still resolve to the same text?"""
    for dependency in model.dependencies:
        find = find_module if dependency.word == "import" else find_abstract_spec
        path = find(dependency.user, dependency.written)
        try:
            source = read(str(path)) if path else None
        except UsageError:  # loading reports it, with its place
            return False
        if source and dependency.word == "refines":  # its model holds the normalized text
            source = normalize(source)
        if source != dependency.source:
            return False
    return True


def instance_of(
    source: Source,
    instance: str | None,
    sizes: Mapping[str, int | bool | str],
    bind: Callable[[], Instance],
) -> Instance:
    """The result of `bind`, cached by spec text, instance name and overridden sizes."""
    given = sorted(sizes.items(), key=repr)
    if not all(type(x) in (int, bool, str) for item in given for x in item):
        return bind()
    name = f"instance {code_version()} {instance!r} {given!r} {describe_code(source)}"
    bound: Instance | None = _read(name, source)
    if bound is None or not _is_current(bound.model):
        bound = bind()
        _write(name, bound, bound.model)
    files = [f"{d.source.name}\0{d.source.text}" for d in bound.model.dependencies]
    set_cache_key(bound, sha256("\0".join((name, *files)).encode()).hexdigest())
    return bound
