from spectrace.testing import Driver, action, on


class Forgetful(Driver, spec="fetch.spec"):
    def setup(self):
        self.waits = False
        self.has_asked = False

    @action
    def Open(self):
        if not self.waits:
            self.waits = self.has_asked = True
            self.network.send("Server", "Get")

    @action
    def Retry(self):
        pass  # so a lost message is never repeated

    @on("*")
    def deliver(self, to, message):
        if message == "Get":
            self.network.send("Browser", "Page")
        else:
            self.waits = False

    def observe(self):
        return {"waits": self.waits, "has_asked": self.has_asked}
