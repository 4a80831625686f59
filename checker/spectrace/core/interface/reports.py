"""Results as text and JSON.

A library function returns a `JudgedResult`. It enters what the user has supplied in an `Account`,
whose remainder is the result's `not_checked`.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.base.command_result import (
        JudgedResult,
        fit_to_page,
        to_lines,
    )
    from spectrace.core.base.escaping import escape_controls, one_line, printable, write_stderr
    from spectrace.core.base.not_checked import (
        Account,
        Cause,
        DeclaredIn,
        Fix,
        NotChecked,
        Unchecked,
        Weight,
        find_declared,
        format_groups,
        format_not_checked,
        leave_to_check,
        make_blocking,
        mark_intended,
        narrow_title,
    )
    from spectrace.core.base.styled_text import Text
    from spectrace.core.report import text
    from spectrace.core.report.account import (
        NO_DEADLOCK,
        list_omitted_properties,
        list_unbroken,
        list_unevaluated,
        list_unwritten,
    )
    from spectrace.core.report.document import (
        InterruptedFiles,
        TextDocument,
        file_of,
        print_document,
    )
    from spectrace.core.report.failures import failure_from
    from spectrace.core.report.names import TraceNamer
    from spectrace.core.report.needed_sizes import describe_needed_sizes
    from spectrace.core.report.search import SearchReport, paragraph
    from spectrace.core.report.text.verdicts import (
        join_properties,
    )
    from spectrace.core.report.units import format_count, format_seconds, truncate
else:
    __getattr__ = import_on_use(__name__, __file__)
