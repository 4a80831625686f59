"""Runs Ray's own command without its dashboard and usage reports.

For example: `python -m spectrace.distributed start --head`.
"""

from __future__ import annotations

import os
import sys
from importlib import import_module

from spectrace.core.base.errors import UsageError
from spectrace.distributed.cluster import RAY_MISSING, without_reports


def main() -> None:
    os.environ["RAY_USAGE_STATS_ENABLED"] = "0"
    try:
        with without_reports(import_module("ray._private.node").Node):
            import_module("ray.scripts.scripts").main()
    except ImportError:
        sys.exit(f"error: {RAY_MISSING.text}\n  hint: {RAY_MISSING.hint}")
    except UsageError as error:
        sys.exit(f"error: {error.text}\n  hint: {error.hint}")


if __name__ == "__main__":
    main()
