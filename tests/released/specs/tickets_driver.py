import threading

from spectrace.testing import Driver, action


class Racy(Driver, spec="tickets.spec"):
    def setup(self):
        self.lock = threading.RLock()
        self.sold = 0

    @action
    def Buy(self):
        with self.lock:
            number = self.sold
        with self.lock:
            self.sold = min(number + 1, 3)
        return number

    def observe(self):
        return {"sold": self.sold}


class Locked(Racy):
    aborts = (TimeoutError,)
    patience = 0.5

    @action
    def Buy(self):
        with self.lock:
            return super().Buy()
