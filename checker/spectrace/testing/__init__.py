"""Tests real code with a spec: the spec chooses the steps, and a `Driver` takes them in the code.

`print(spectrace.docs("drive"))` says more.
"""

from spectrace.models.driving.shapes import Record
from spectrace.testing.driver import Driver, Input, action, on
from spectrace.testing.errors import DriverError, DriveWarning, Mismatch

__all__ = ["DriveWarning", "Driver", "DriverError", "Input", "Mismatch", "Record", "action", "on"]
