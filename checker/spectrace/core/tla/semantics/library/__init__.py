"""The operators of the built-in TLA+ modules, as Python functions on values (../values.py).

Each file implements some standard or community modules, and registers its functions under keys such
as "Sequences!Append" (registry.py). An operator that is an argument arrives as a Python function.
Where the community modules leave a result open, such as the order of a fold, it is the one that TLC
computes.
"""

from __future__ import annotations

from importlib import import_module

from spectrace.core.tla.semantics.library.registry import IMPLEMENTATIONS, Implementation

_FILES = {
    "standard": "Naturals Integers Reals Sequences FiniteSets",
    "tlc": "TLC TLCExt Toolbox Randomization _Possible",
    "bags": "Bags BagsExt",
    "functions": "Folds Functions FiniteSetsExt",
    "sequences": "SequencesExt VectorClocks",
    "graphs": "Relation Graphs UndirectedGraphs",
    "numbers": "Bitwise Combinatorics DyadicRationals Statistics",
    "files": "Json CSV IOUtils",
    "drawing": "SVG GraphViz",
}
_FILE_OF = {module: file for file, modules in _FILES.items() for module in modules.split()}


def find_implementation(key: str) -> Implementation:
    """The implementation for a `Builtin.key`. Its file is imported when it is first needed."""
    import_module(f"{__name__}.{_FILE_OF[key.partition('!')[0]]}")
    return IMPLEMENTATIONS[key]
