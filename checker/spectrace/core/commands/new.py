"""`spectrace new`: a small working spec to start from, a binding for a log, or a driver."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.authoring.templates import new
from spectrace.core.base.spec_files import ENDINGS
from spectrace.core.commands import options
from spectrace.core.report.document import print_document
from spectrace.core.report.output import print_lines


def command(
    name: Annotated[
        str | None,
        Argument(
            metavar="NAME", help="The protocol; the file is NAME.spec, if NAME has no extension."
        ),
    ] = None,
    binding: Annotated[
        str | None,
        Option("--binding", metavar="TRACE", help="Write a starter binding for this log instead."),
    ] = None,
    spec: Annotated[
        str | None, Option("--spec", metavar="SPEC", help="The spec of the binding.")
    ] = None,
    driver: Annotated[
        str | None,
        Option("--driver", metavar="SPEC", help="Write the outline of a driver instead."),
    ] = None,
    instance: Annotated[
        str | None,
        Option("-i", "--instance", metavar="NAME", help="The instance of the driver."),
    ] = None,
    output: Annotated[
        Path | None,
        Option(
            "-o",
            "--output",
            metavar="FILE",
            help="Where to write the binding or driver (default, or `-`: stdout).",
        ),
    ] = None,
    config: options.Config = None,
    library: options.Library = None,
    json: options.Json = False,
) -> int:
    """Write a starter spec, or a starter binding for a log.

    With --driver, write the outline of a pytest file in which the spec drives your code.
    """
    result = new(
        name,
        write=not (binding or driver),
        binding=binding,
        spec=spec,
        output=output,
        driver=driver,
        instance=instance,
        config=config,
        library=library or (),
    )
    code = print_document(result, json)
    path = result.file
    if not json and path and result.ignored_by:
        warning = [
            f"warning: git ignores it, by {result.ignored_by}; add it with `git add -f {path}`,",
            f"  or use the extension {ENDINGS[1]}: `spectrace new {path.with_suffix(ENDINGS[1])}`",
        ]
        print_lines(warning, aside=True)
    return code
