"""A user's mistakes, exit codes, and the validation of arguments.

Raise `UsageError(text, hint)` for what the user can correct. Decorate a public function with
`arguments.validate_arguments`, which also turns the errors of system calls into such errors.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.base import arguments
    from spectrace.core.base.arguments import suggest_name
    from spectrace.core.base.errors import (
        AssumptionFails,
        AuditError,
        BindError,
        Disagreement,
        NoReplyError,
        SettingsError,
        SpecErrors,
        UnsupportedError,
    )
    from spectrace.core.base.exits import (
        VERDICTS,
        Error,
        Exit,
        StopCause,
        UsageError,
        describe_error,
        not_a_file,
        require_posix,
        system_error,
    )
    from spectrace.core.base.installing import suggest_install
    from spectrace.core.base.stops import STOPS, format_bugs, name_stop, recording_bugs
else:
    __getattr__ = import_on_use(__name__, __file__)
