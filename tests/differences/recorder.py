"""Stands in for `spectrace` in the lines of the corpus, with whatever version is on the path.

The command runs once, as typed. The JSON and the diagram of the result that it prints are also
appended to the file in SPECTRACE_RESULTS.
"""

import json
import os
import sys
from contextlib import suppress

from spectrace.start import main  # first, since it sets up the interpreter

# isort: split
import spectrace
from spectrace.core.commands.printing import Printer

print_result = Printer.print


def print_and_record(printer, result, *arguments, **keywords):
    code = print_result(printer, result, *arguments, **keywords)
    diagram = ""
    with suppress(spectrace.UsageError):  # this result has none
        diagram = result.draw("mermaid") if result.pictured() else ""
    with open(os.environ["SPECTRACE_RESULTS"], "a", encoding="utf-8") as file:
        print(json.dumps({"data": result.data(), "diagram": diagram}, default=str), file=file)
    return code


if __name__ == "__main__":
    Printer.print = print_and_record
    sys.argv[0] = "spectrace"
    main()
