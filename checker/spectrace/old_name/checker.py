"""Answers `import checker`, the name of the library in 0.1.

`spectrace.pth` adds this folder to the end of `sys.path`, so this file neither overwrites nor hides
a module `checker` of somebody else. Importing spectrace installs the finder of compat.py, which
then answers the same import again.
"""

import runpy
import sys

import spectrace  # noqa: F401

if __name__ == "__main__":
    runpy.run_module("checker", run_name="__main__", alter_sys=True)
else:
    del sys.modules[__name__]
    __import__(__name__)
