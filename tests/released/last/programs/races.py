import threading

import spectrace


class Till:
    def __init__(self):
        self.sales = 0
        self.lock = threading.Lock()

    def sell(self):
        sales = self.sales
        self.sales = sales + 1

    def sell_with_lock(self):
        with self.lock:
            self.sell()


for call in (Till.sell, Till.sell_with_lock):
    result = spectrace.race(Till, call, call, observe=lambda till: till.sales, schedules=50, seed=1)
    print(result.verdict, int(result.exit))

result = spectrace.race(Till, Till.sell, Till.sell, invariant=lambda till: till.sales == 2)
print(result.verdict, int(result.exit))
