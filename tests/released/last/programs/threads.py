"""Drives code with and without a race from two threads."""

import runpy

import spectrace

drivers = runpy.run_path("tickets_driver.py")
for name in ["Locked", "Racy"]:
    result = spectrace.drive(drivers[name], threads=2, schedules=50, seed=1, saved=False)
    print(result.verdict, int(result.exit), result.failure is not None, sorted(result.compared))
