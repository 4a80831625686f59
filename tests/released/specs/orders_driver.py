from spectrace.testing import Driver, action


class Orders(Driver, spec="orders.spec"):
    def setup(self):
        self.status = dict.fromkeys(self.sort("Order"), "fresh")

    @action
    def Hold(self, order):
        self.status[order] = "held"

    @action
    def Pay(self, order):
        self.status[order] = "paid"

    @action
    def Expire(self, order):
        self.status[order] = "expired"

    def observe(self):
        return {"status": self.status}


class Forgetful(Orders):
    @action
    def Expire(self, order):
        pass
