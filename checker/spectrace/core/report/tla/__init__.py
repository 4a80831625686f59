"""Results for TLA+ models, in the names and the syntax of the user."""

from spectrace.compat import get_exporter_name as __getattr__  # noqa: F401
