"""Tests real code with a spec: the spec chooses the steps, and a `Driver` takes them in the code.

`print(spectrace.docs("drive"))` says more.
"""

from spectrace.drivers.driver import Driver, Input, Reply, action, on, request
from spectrace.drivers.errors import DriverError, DriveWarning, Mismatch
from spectrace.drivers.models.shapes import Record

__all__ = [
    "DriveWarning",
    "Driver",
    "DriverError",
    "Input",
    "Mismatch",
    "Record",
    "Reply",
    "action",
    "on",
    "request",
]
