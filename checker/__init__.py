"""The checker: language → core → engines, and what they are used for.  The public API is `spectrace`."""

import os
import sys

if "types" not in sys.modules:  # nearly every module needs it, and a `types.py` beside the user's program would hide it
    sys.path.insert(0, os.path.dirname(os.__file__))
    __import__("types")
    del sys.path[0]

if __name__ == "checker":  # a checkout is on the path, and a program uses the library's old name
    from spectrace.old_name import fill

    fill(sys.modules[__name__])
