"""Catches everything that can be raised."""

import checker

for ask in (
    lambda: checker.load("nowhere"),
    lambda: checker.load("broken.spec"),
    lambda: checker.check("commit.spec", "nobody"),
    lambda: checker.check("commit.spec", sizes={"RM": 0}),
    lambda: checker.check("ends.spec", "refused"),
):
    try:
        ask()
    except checker.Mistake as why:
        print("Mistake", bool(why.text))
    except checker.SpecErrors as why:
        print(
            "SpecErrors",
            [(d.code, d.severity, d.span.line, d.source.name) for d in why.diagnostics],
        )
    except checker.AssumptionFails as why:
        print("AssumptionFails", isinstance(why, checker.BindError), bool(str(why)))
    except checker.BindError as why:
        print("BindError", bool(str(why)))
