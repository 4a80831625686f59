"""The drivers whose failures release 0.3.0 has saved in this folder, one for each bug."""

from spectrace.testing import Driver, action

BUGS = ["overflow", "free ride"]


class Typed(Driver, spec="turnstile.spec"):
    def setup(self, bug):
        self.bug = bug
        self.credit = self.initial["credit"]
        self.passed = 0

    @action
    def Pay(self, coins):
        self.credit = min(self.credit + coins, 2 if self.bug == "overflow" else 3)

    @action
    def Pass(self):
        self.credit -= not (self.bug == "free ride" and self.passed)
        self.passed += 1

    def observe(self):
        return {"credit": self.credit, "passed": self.passed}


class Untyped(Typed, spec="Turnstile.tla"):
    pass
