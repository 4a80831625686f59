"""`spectrace new`: a spec to start from, a binding for a log, a driver or a configuration."""

from __future__ import annotations

from typing import Any

from spectrace.core.authoring.templates import new
from spectrace.core.base.spec_files import ENDINGS
from spectrace.core.commands.deriving import derive_flags
from spectrace.core.commands.flags import Flag, reword
from spectrace.core.report.document import print_document
from spectrace.core.report.output import print_lines

FLAGS = [
    Flag("NAME", "The protocol, which goes to NAME.spec; or a .tla file, to draft its .cfg."),
    Flag("--binding LOG", "Write a starter binding for this log instead."),
    Flag("--spec SPEC", "The spec of the binding."),
    Flag("--driver SPEC", "Write the outline of a driver instead."),
    reword("instance", "The instance of the driver."),
    reword("output", "Where to write the binding, driver or configuration (`-`: stdout)."),
]


@derive_flags(new, FLAGS)
def command(json: bool, **keywords: Any) -> int:
    """Write a starter spec, or a starter binding for a log.

    A binding maps the lines of a log to the steps of a spec, for `validate`. For a TLA+ module,
    draft a configuration. With --driver, write the outline of a pytest file in
    which the spec drives your code.
    """
    result = new(**keywords, write=not (keywords.get("binding") or keywords.get("driver")))
    code = print_document(result, json)
    path = result.file
    if not json and path and result.ignored_by:
        warning = [
            f"warning: git ignores it, by {result.ignored_by}; add it with `git add -f {path}`,",
            f"  or use the extension {ENDINGS[1]}: `spectrace new {path.with_suffix(ENDINGS[1])}`",
        ]
        print_lines(warning, aside=True)
    return code
