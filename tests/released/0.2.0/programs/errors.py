"""Catches errors by their classes."""

import spectrace

for call, kind in (
    (lambda: spectrace.check("nothing.spec"), spectrace.Mistake),
    (lambda: spectrace.check("commit.spec", threads="two"), spectrace.Mistake),
    (lambda: spectrace.check("broken.spec"), spectrace.SpecErrors),
    (lambda: spectrace.check("commit.spec", "hastey"), spectrace.BindError),
    (lambda: spectrace.check("ends.spec", "refused"), spectrace.AssumptionFails),
    (lambda: spectrace.check("commit.spec", resume="nowhere"), spectrace.Error),
):
    try:
        call()
    except kind as error:
        print(kind.__name__, int(error.exit), isinstance(error, spectrace.Error), bool(error.text))

print(
    issubclass(spectrace.Unable, spectrace.Error), issubclass(spectrace.Unanswered, spectrace.Error)
)
