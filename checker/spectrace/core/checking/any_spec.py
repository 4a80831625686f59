"""The type of a spec as an argument: a name or path, a loaded model, or an instance of one.

It has a module of its own, since a check of TLA+ must not have to import these two classes.
"""

from pathlib import Path

from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model

AnySpec = str | Path | Model | Instance
