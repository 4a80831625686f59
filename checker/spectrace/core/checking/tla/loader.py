r"""Loads a TLA+ module with its configuration, for `check`, `simulate`, `test` and other commands.

It implements `ModelLoader` (../interface.py). Loading for a search or for walks includes the check
of the module's assumptions.

For `spectrace test`, each configuration of a module is one test. It should hold, unless a comment
in it expects something else, such as `\* expect violates Safe`. The comment `\* slow` marks it as
slow, and `\* expect states 288` pins its number of states.
"""

from __future__ import annotations

import math
import os
import re
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base import arguments
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.lazy import compile_on_use
from spectrace.core.base.limits import Progress
from spectrace.core.base.not_checked import describe_saved_search
from spectrace.core.base.source import Source, decode_text
from spectrace.core.base.spec_files import find_configs, has_own_config, load_bytes
from spectrace.core.checking.interface import ModelLoader, ModelTest
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.tla.assumptions import check_assumptions
from spectrace.core.checking.tla.model import TlaModel
from spectrace.core.models.loading.tla import OpenModel, resolve_files
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.tla.language.config import Config, find_embedded_config, parse_config
from spectrace.core.tla.replay import silence

if TYPE_CHECKING:
    from spectrace.core.checking.walk_options import WalkOptions
    from spectrace.core.models.tla.presenter import TlaPresenter
    from spectrace.core.spec.typed.model import Expect
    from spectrace.core.tla.semantics.terms import Location

EXPECT_LINE = compile_on_use(r"\s*\\\*\s*(?:expect\b\s*:?(.*)|(states\s+[0-9,_]+\s*(?:by .*)?))")
EXPECTATION = compile_on_use(
    r"(?P<verdict>holds|deadlock|fault|violates \S+)"
    r"|states (?P<states>[0-9]{1,18}([,_][0-9]{3}){0,5})"
)
EXPECT_WORDS = ("holds", "deadlock", "fault", "violates", "states", "orbits", "transitions")
MAX_EXPECT_WORDS = 4  # as in "violation of the invariant"
EXPECT_HINT = "write `holds`, `violates NAME`, `deadlock`, `fault` or `states N`, one for each line"
SLOW_LINE = compile_on_use(r"^\s*\\\*\s*slow\s*$", re.M)
LONGEST_SIZE = 15  # digits
UNRECORDED_DATA = (
    "the saved search does not record the data files and environment variables that the spec has "
    "read: the verdict is valid only if they have not changed"
)


class TlaLoader(ModelLoader):
    has_parallel_walks = True

    def __init__(self, options: TlaOptions) -> None:
        self.options = options

    def open_model(self, **settings: Any) -> OpenModel:
        """The model for a search or for walks, before its assumptions are checked."""
        return OpenModel(self.options, **settings)

    def load_for_search(self, options: SearchOptions) -> TlaModel:
        arguments.check_numbers(1, arguments.MAX_THREADS, threads=options.threads)
        opened = self.open_model(symmetry=options.symmetry, deadlock=options.deadlock)
        watched = {text: opened.parse(text) for text in options.watch}
        if options.resume is not None and opened.model.may_read_data:
            _adapt_to_released(opened, Path(options.resume))
        if options.progress:
            _note_listings(opened, options.progress)
        check_assumptions(opened, options.limits, may_compile=options.engine != "python")
        return TlaModel(opened, watched)

    def load_for_walks(self, options: WalkOptions) -> TlaModel:
        opened = self.open_model(symmetry=False, deadlock=options.deadlock, seed=options.seed)
        opened.evaluator.statistics.mode = "simulate"
        check_assumptions(opened, options.limits, options.may_compile)
        if options.swarm:  # its steps are too many, and are repeated
            silence(opened.evaluator)
        return TlaModel(opened, {})

    def open_presenter(self, compiled: bool = False) -> TlaPresenter:
        from spectrace.core.models.tla.presenter import present_module  # a check does not need it

        return present_module(self.options)

    def load_outline(self) -> dict[str, Any]:
        """The outline of the module, with its definitions.

        Without a configuration, it is unknown what the actions and the properties are.
        """
        resolved = resolve_files(self.options)
        root, source = resolved.require_root(), resolved.loader.root
        definitions = [
            {"name": x.name, "kind": kind, "arity": len(x.arities), "line": x.location.span.line}
            for x, kind in resolved.list_symbols()
            if x.location and x not in root.declarations
        ]
        path = self.options.module
        is_configured = path.with_suffix(".cfg").exists() or find_embedded_config(source, path.stem)
        if self.options.config or is_configured:
            return self.open_presenter().outline() | {"definitions": definitions}
        declared = root.declarations
        return {
            "spec": root.name,
            "file": source.name,
            "config": None,
            "params": {x.name: {"default": None} for x in declared if not x.is_variable},
            "variables": [{"name": x.name, "kind": "var"} for x in declared if x.is_variable],
            "actions": [],
            "properties": [],
            "definitions": definitions,
        }

    def read_expectation(self) -> Expect:
        opened = OpenModel(self.options)  # only loading finds the file of the configuration
        config = TlaDisplay(opened.model, opened.evaluator.order).config_file
        return _parse_expectation(_read_config(Path(config)), config)

    def list_tests(self) -> list[ModelTest]:
        module = self.options.module
        configs = [self.options.config] if self.options.config else find_configs(module)
        is_inside = not (self.options.config or module.with_suffix(".cfg").exists())
        configs += [module] if is_inside and has_own_config(module) else []
        return [self._make_test(config) for config in configs or [module.with_suffix(".cfg")]]

    def _make_test(self, config: Path) -> ModelTest:
        text = _read_config(config)
        expect = _parse_expectation(text, str(config))
        parsed = Config(Source(str(config), text))
        with suppress(SpecErrors):  # the check reports them
            part = find_embedded_config(parsed.source, config.stem)
            parsed = parse_config(parsed.source, part)
        invariants, properties = parsed.names("INVARIANT"), parsed.names("PROPERTY")
        # A search that stops at a failure has not come to the temporal properties.
        decided = [x for x in properties if expect.verdict == "holds" or x.text == expect.property]
        return ModelTest(
            TlaLoader(replace(self.options, config=config)),
            self.options.module.stem,
            config.name,
            expect,
            is_slow=SLOW_LINE.search(text) is not None,
            file=str(config),
            line=1,
            stated={x.text: x.location.place for x in (*invariants, *properties)},
            evaluated={x.text for x in (*invariants, *decided)},
            intended=parsed.intended,
        )


def _note_listings(opened: OpenModel, report: Callable[[Progress], None]) -> None:
    """Reports each set that takes long to list, once. It may be why there is no progress."""
    process = os.getpid()
    noted: set[str] = set()

    def note(location: Location, size: int) -> None:
        if str(location) not in noted and os.getpid() == process:  # a fork would repeat it
            noted.add(str(location))
            count = (
                f"{size:,}" if size < 10**LONGEST_SIZE else f"at least 10^{int(math.log10(size))}"
            )
            text = f"note: listing {count} elements of `{location.text}` at {location.place}"
            report(Progress(0, 0, 0, 0, 0.0, 0, note=text))

    context = opened.evaluator.context
    context.options = replace(context.options, on_listing=note)


def _adapt_to_released(opened: OpenModel, folder: Path) -> None:
    """Prepares a model for resuming a search whose manifest does not list the data that was read.

    That needs a warning. In such a search, every string of the environment has a rank in the order
    of values, which must be repeated.
    """
    from spectrace.core.engines.native.tla.saving import read_released_texts

    texts = read_released_texts(folder)
    if texts is None:
        return
    for text in texts:
        opened.evaluator.order.rank(text)
    opened.model = replace(
        opened.model,
        warnings=(*opened.model.warnings, UNRECORDED_DATA),
        omissions=(*opened.model.omissions, describe_saved_search(UNRECORDED_DATA)),
    )


def _read_config(config: Path) -> str:
    try:
        return decode_text(load_bytes(config), errors="replace")
    except UsageError:
        return ""  # the check reports it


def _parse_expectation(config: str, file: str) -> Expect:
    """Reads comments such as `\\* expect violates Safe`; by default `holds`. Raises UsageError."""
    from spectrace.core.spec.typed.model import Count, Expect

    found: dict[str | None, str] = {}
    for line, comment in enumerate(map(EXPECT_LINE.fullmatch, config.splitlines()), 1):
        if comment is None:
            continue
        words = (comment[2] or comment[1]).split()
        if item := EXPECTATION.fullmatch(" ".join(words)):
            value = item["verdict"] or item["states"]
            if found.setdefault(item.lastgroup, value) != value:
                raise UsageError(f"{file}:{line}: this expectation contradicts an earlier one")
        # A sentence such as "expect no deadlock with three values" is an ordinary comment.
        elif _is_misspelt(words):
            raise UsageError(f"{file}:{line}: malformed expectation; after `expect`, {EXPECT_HINT}")
    verdict, *names = found.get("verdict", "holds").split()
    counts = {}
    if "states" in found:
        if verdict != "holds":
            raise UsageError(f"{file}: `states` needs `holds`, as a failure ends the search early")
        counts["distinct states"] = Count(int(found["states"].replace(",", "")))
    return Expect(verdict, names[0] if names else None, counts)


def _is_misspelt(words: list[str]) -> bool:
    """Are the words after `expect` an attempt at an expectation, rather than a sentence?"""
    from difflib import get_close_matches

    text = " ".join(words).lower()
    if re.fullmatch(r"(exactly )?[\d,_]+ (distinct )?states|an? (deadlock|fault)", text):
        return True
    if re.match(r"violates |(holds\b.*)?(states \d|\d[\d,]* states$)", text):  # else it might pass
        return True
    is_short = 0 < len(words) <= MAX_EXPECT_WORDS and not text.startswith("holds ")
    return is_short and bool(get_close_matches(words[0].lower(), EXPECT_WORDS, 1, 0.7))
