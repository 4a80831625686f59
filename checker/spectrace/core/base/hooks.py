"""Where a command hands over to a part that it must not import.

The core imports no part, and parts import each other in one direction. A flag such as `--ray`
needs a call the other way, which is written `hooks.connect(…)` and imports its part on first use.

hooks.pyi lists the targets. Editors and mypy follow a stub, while the import contracts ignore it.
"""

from spectrace.core.base.lazy import import_on_use

__getattr__ = import_on_use(__name__, f"{__file__}i")
