"""Lets a command call into a package that it must not import.

The *parts* of spectrace, such as `proofs` and `distributed`, build on the core. The core imports no
part, and parts import each other in one direction. A flag such as `check --ray` needs a call the
other way, which is written `hooks.connect(…)` and imports its part on first use.

The stub hooks.pyi beside this file lists the targets as imports, and is read at run time. Editors
and mypy follow a stub, while the import contracts of `lint-imports` ignore it.
"""

from spectrace.core.base.lazy import import_on_use

__getattr__ = import_on_use(__name__, f"{__file__}i")
