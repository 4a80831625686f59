"""Drawn steps do what CPython does, in every engine and command (support/random_python.py)."""

import pytest
from random_python import draw_program, write_spec
from tiers import for_seeds

import spectrace
from fuzz.compiled_python import check_compiled
from spectrace.core.base.source import Source
from spectrace.core.spec.language.format import format_text

pytestmark = pytest.mark.verdict

ENGINES = {
    "interpreter": lambda text: spectrace.check(text, engine="python"),
    "compiled Python": check_compiled,
    "formatted": lambda text: spectrace.check(format_text(Source("drawn.spec", text)), engine="python"),
    "machine code": lambda text: spectrace.check(text, threads=1),
    "reduced": lambda text: spectrace.check(text, threads=1, reduce=True),
    "diagrams": lambda text: spectrace.check(text, engine="symbolic"),
}
