"""The syntax tree, before names and types are resolved.

One class per construct, in the order of the grammar. Equality ignores spans, so the formatter can
be tested by parsing its output. Brackets are not in the tree: the parser and the formatter both go
by PRECEDENCE.
"""

# ruff: noqa: F403, F405 - re-exports all names of the submodules

from spectrace.core.spec.language.syntax.base import *
from spectrace.core.spec.language.syntax.declarations import *
from spectrace.core.spec.language.syntax.expressions import *
from spectrace.core.spec.language.syntax.instances import *
from spectrace.core.spec.language.syntax.scenarios import *
from spectrace.core.spec.language.syntax.statements import *

KEYWORDS = frozenset(WORDS + STATEMENTS)
# These cannot be used as names. The four others are keywords only in types.
RESERVED = KEYWORDS - {"set", "seq", "bag", "map"}
