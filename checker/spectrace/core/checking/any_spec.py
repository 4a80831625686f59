"""What a user may pass as a spec. A check of TLA+ imports neither class."""

from pathlib import Path

from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model

AnySpec = str | Path | Model | Instance
