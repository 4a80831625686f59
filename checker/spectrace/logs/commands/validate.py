"""`spectrace validate`: checks a log against a spec."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.core.base.errors import UsageError
from spectrace.core.base.files import exists
from spectrace.core.base.hooks import load_hook
from spectrace.core.commands import options
from spectrace.core.report.output import is_stdout, write_output
from spectrace.core.spec.language.settings import parse_definitions
from spectrace.logs.api.validate import validate


def command(
    spec: options.SpecOrModule,
    traces: Annotated[
        list[str], Argument(metavar="TRACE...", help="Logs (NDJSON, OTLP), an ITF file, or `-`.")
    ],
    binding: options.Binding = None,
    instance: options.Instance = None,
    define: options.Defines = None,
    config: options.Config = None,
    library: options.Library = None,
    pluscal: options.PlusCal = None,
    per: Annotated[
        str | None,
        Option(metavar="SORT", help="Check each identity of this sort in an instance of its own."),
    ] = None,
    follow: Annotated[
        bool, Option("--follow", "-f", help="Wait for more lines of a pipe or a rotating file.")
    ] = False,
    coverage: Annotated[
        bool, Option("--coverage", help="Also report what was exercised and compared.")
    ] = False,
    coverage_html: Annotated[
        Path | None,
        Option(metavar="FILE", help="Write the spec as a page, with what never ran marked."),
    ] = None,
    history: Annotated[
        bool,
        Option("--history", help="Check that the history TRACE is linearizable against SPEC."),
    ] = False,
    max_memory: options.MaxMemory = None,
    time_limit: options.TimeLimit = None,
    html: options.Html = None,
    brief: options.Brief = False,
    verbose: options.Verbose = False,
    strict: options.Strict = False,
    json: options.Json = False,
) -> int:
    """Check an implementation's log against a spec.

    With --history, check a history of clients instead, as `linearizable` does.

    Exit codes: 0 accepted, 1 usage error or unreadable log or binding, 14 rejected,
    20 inconclusive (a limit was reached), 130 --follow was interrupted and all lines so far are
    accepted.
    """
    is_stdout(html, json)  # rejects `--html -` with --json before the work starts
    if coverage_html and is_stdout(coverage_html):
        raise UsageError("--coverage-html needs a file")
    if history:
        for flag, given in {"--per": per, "-D": define, "--pluscal": pluscal}.items():
            if given:
                raise UsageError(f"--history does not take {flag}")
        if binding or follow or coverage or coverage_html or max_memory:
            raise UsageError(
                "--history takes neither --binding, --follow, --coverage nor --max-memory"
            )
        result = load_hook("linearizable")(
            traces,
            spec,
            instance,
            time_limit=options.parse_limits(None, time_limit)[1],
            strict=strict,
            config=config,
            library=library or (),
        )
        return options.print_result(result, json, html=html, brief=brief, verbose=verbose)
    if follow and not exists(traces[0]) and traces != ["-"]:
        sys.stderr.write(f"waiting for {traces[0]}\n")
    max_bytes, seconds = options.parse_limits(max_memory, time_limit)
    answer = validate(
        spec,
        traces,
        binding,
        instance,
        sizes=parse_definitions(define or ()),
        config=config,
        library=library or (),
        pluscal=pluscal,
        per=per,
        strict=strict,
        follow=follow,
        max_memory=max_bytes,
        time_limit=seconds,
    )
    if coverage_html and answer.spec_coverage:
        write_output(coverage_html, answer.coverage_html())
    return options.print_result(
        answer, json, lines=answer.lines(coverage, verbose), html=html, brief=brief
    )
