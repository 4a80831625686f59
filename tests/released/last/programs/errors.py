"""Catches errors by their classes."""

import spectrace

for call, name in (
    (lambda: spectrace.check("nothing.spec"), "UsageError"),
    (lambda: spectrace.check("commit.spec", threads="two"), "UsageError"),
    (lambda: spectrace.check("broken.spec"), "SpecErrors"),
    (lambda: spectrace.check("commit.spec", "hastey"), "BindError"),
    (lambda: spectrace.check("ends.spec", "refused"), "AssumptionFails"),
    (lambda: spectrace.check("commit.spec", resume="nowhere"), "Error"),
):
    try:
        call()
    except getattr(spectrace, name) as error:
        print(name, int(error.exit), isinstance(error, spectrace.Error), bool(error.text))

print(
    issubclass(spectrace.UnsupportedError, spectrace.Error),
    issubclass(spectrace.NoReplyError, spectrace.Error),
)
