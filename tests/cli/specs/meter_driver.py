from spectrace.testing import Driver, action


class Code(Driver, spec="/tmp/w/lead/tests/cli/specs/meter.spec"):
    def setup(self):
        self.n, self.lit = 0, False

    @action
    def Up(self):
        self.n, self.lit = (self.n + 1) % 3, not self.lit

    def observe(self):
        return {"n": self.n}
